package io.carillon.shard.api;

import io.carillon.mqtt.packet.Topic;
import io.carillon.stream.StreamSpec;
import io.carillon.stream.partition.PartitionId;
import org.jspecify.annotations.Nullable;

/**
 * A publication on its way to one shard of a cluster.
 *
 * @param purpose what the shard is to do with it
 * @param order its place among what its sender sends to the shard, or null if it may be lost
 * @param epoch of the leader that an unnumbered message was sent to, or 0. A later leader drops it,
 *     because its successors may have gone to another node meanwhile
 */
public record ShardMessage(
        Publication publication, Purpose purpose, @Nullable Order order, long epoch) {
    public ShardMessage(Publication publication, Purpose purpose, @Nullable Order order) {
        this(publication, purpose, order, 0);
    }

    /** The task of a shard for a publication. */
    public sealed interface Purpose {
        /** Its durable sessions that match get it. */
        record Matching() implements Purpose {}

        /**
         * One of its durable sessions gets it, as a member of a shared subscription; or one of the
         * transient sessions of a node.
         *
         * @param sharedFilter the group's name included
         * @param start the one start of the node that it is for, or {@link #ANY_START}
         */
        record Member(String sharedFilter, long start) implements Purpose {
            /** Whoever is there, a shard's leader or any start of a node. */
            public static final long ANY_START = 0;

            public Member(String sharedFilter) {
                this(sharedFilter, ANY_START);
            }
        }

        /** It becomes the retained message of its topic, or clears it. */
        record Retaining() implements Purpose {}

        /** It is stored until its delay has passed. Needs feature level 2. */
        record Delaying() implements Purpose {}

        /** It is appended to a stream. Needs feature level 3. */
        record Appending(PartitionId partition) implements Purpose {
            public static Appending of(StreamSpec stream, Topic topic) {
                return new Appending(
                        new PartitionId(stream.id(), stream.layout().partitionOf(topic.name())));
            }
        }
    }

    /**
     * A place in what one start of a node sends to one shard. A leader takes numbers without gaps
     * only, and sends the rest back: so nothing overtakes what has to be sent again.
     *
     * @param sender that start of the node; below 0, and like no other
     * @param number from 1, without gaps
     * @param first the first number that is not answered yet: with it begins what a new leader gets
     */
    public record Order(long sender, long number, long first) {}
}
