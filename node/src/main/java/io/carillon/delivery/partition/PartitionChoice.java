package io.carillon.delivery.partition;

import io.carillon.shard.api.Publication;
import io.carillon.stream.StreamSpec;
import io.carillon.topic.PartitionAddress;
import java.util.List;

/**
 * The partitions that get one message.
 *
 * @param addresses for the work queues and sinks that have grown
 * @param streams each with the layout to route by
 * @param ordered the receivers that keep keys in order
 */
public record PartitionChoice(
        List<PartitionAddress> addresses, List<StreamSpec> streams, List<Routed> ordered) {

    static final PartitionChoice NONE = new PartitionChoice(List.of(), List.of(), List.of());

    /**
     * @param count the number of partitions to choose from; 0 for the original number
     * @param addedIndex the chosen partition if it is an added one, else -1
     */
    record Routed(Growable receiver, int count, int addedIndex) {
        /** Whether the key belongs to another partition under that count. */
        boolean hasMovedSince(int formerCount) {
            return addedIndex >= formerCount;
        }
    }

    boolean hasGrownReceiver() {
        for (int i = 0; i < ordered.size(); i++) {
            if (ordered.get(i).count() > 0) {
                return true;
            }
        }
        return false;
    }

    boolean hasAddedPartition() {
        for (int i = 0; i < ordered.size(); i++) {
            if (ordered.get(i).hasMovedSince(0)) {
                return true;
            }
        }
        return false;
    }

    public Publication address(Publication publication) {
        return addresses.isEmpty() ? publication : publication.addressedTo(addresses);
    }
}
