package io.carillon.delivery;

import io.carillon.record.SelectedMember;
import io.carillon.session.DropRecord;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.SharedSelection;
import io.carillon.topic.LoopTargets;
import io.carillon.topic.Subscriber;
import io.carillon.topic.Target;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The ways of publications to whatever is not at an event loop of this node: shards, and other
 * nodes. Any thread; never blocks.
 */
public interface ShardDelivery {
    /**
     * Gives a publication to the shard that retains messages of its topic. Opens a share of the
     * receipt.
     */
    void retain(Publication publication, @Nullable PublishReceipt receipt);

    /**
     * Where a member is, or the one that stands in for it; see {@link SelectedMember#place}. Any
     * thread.
     */
    long place(Subscriber member);

    /**
     * Hands a publication out to subscribers, in the order of the calls of one thread. Opens shares
     * of the receipt before it returns, and is done with each once its part is stored.
     *
     * @param deliveryLoops all delivery loops of the match; those of event loops are not its
     *     business
     * @param members the picked members of shared subscriptions that are not at an event loop
     * @param chosen those that were chosen for good, and are not at an event loop
     */
    void deliver(
            Publication publication,
            LoopTargets[] deliveryLoops,
            List<Target> members,
            List<SharedSelection.One> chosen,
            @Nullable PublishReceipt receipt);

    /**
     * The last messages of QoS 0 that were lost as nobody led that shard, newest first. None where
     * this node leads all.
     */
    default CompletableFuture<List<DropRecord>> lost(int shard) {
        return CompletableFuture.completedFuture(List.of());
    }
}
