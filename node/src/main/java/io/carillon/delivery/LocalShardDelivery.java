package io.carillon.delivery;

import io.carillon.shard.Shards;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.Receipt;
import io.carillon.shard.api.ShardMessage;
import io.carillon.shard.api.ShardMessage.Purpose;
import io.carillon.shard.api.SharedSelection;
import io.carillon.topic.LoopTargets;
import io.carillon.topic.Subscriber;
import io.carillon.topic.Target;
import io.carillon.topic.Targets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The ways of a node without others: it leads all shards. */
public final class LocalShardDelivery implements ShardDelivery {
    /** What is read of them is of a former start: nobody is there any more. */
    private static final long FORMER_TRANSIENTS = -1;

    private final int firstShardLoop;
    private final Shards shards;

    /**
     * @param firstShardLoop the delivery loop of the first shard; the others follow
     */
    public LocalShardDelivery(int firstShardLoop, Shards shards) {
        this.firstShardLoop = firstShardLoop;
        this.shards = shards;
    }

    @Override
    public void retain(Publication publication, @Nullable PublishReceipt receipt) {
        shards.retain(publication, share(receipt));
    }

    @Override
    public long place(Subscriber member) {
        int deliveryLoop = member.deliveryLoop();
        return deliveryLoop < firstShardLoop ? FORMER_TRANSIENTS : deliveryLoop - firstShardLoop;
    }

    @Override
    public void deliver(
            Publication publication,
            LoopTargets[] deliveryLoops,
            List<Target> members,
            List<SharedSelection.One> chosen,
            @Nullable PublishReceipt receipt) {
        for (LoopTargets each : deliveryLoops) {
            if (each.deliveryLoop() >= firstShardLoop) {
                deliver(publication, each.deliveryLoop(), each.targets(), receipt);
            }
        }
        for (Target member : members) {
            deliver(publication, member.subscriber().deliveryLoop(), member.alone(), receipt);
        }
        for (SharedSelection.One one : chosen) {
            deliver(publication, one, receipt);
        }
    }

    /** Who was chosen before a crash was one of its shard, or is gone with its connection. */
    private void deliver(
            Publication publication, SharedSelection.One one, @Nullable PublishReceipt receipt) {
        Target member = one.target();
        if (member != null) {
            deliver(publication, member.subscriber().deliveryLoop(), member.alone(), receipt);
        } else if (one.selected().place() != FORMER_TRANSIENTS) {
            Purpose purpose = new Purpose.Member(one.selected().sharedFilter());
            ShardMessage shardMessage = new ShardMessage(publication, purpose, null);
            shards.give((int) one.selected().place(), shardMessage, share(receipt));
        }
    }

    private void deliver(
            Publication publication,
            int deliveryLoop,
            Targets targets,
            @Nullable PublishReceipt receipt) {
        shards.enqueue(deliveryLoop - firstShardLoop, publication, targets, share(receipt));
    }

    private static @Nullable Receipt share(@Nullable PublishReceipt receipt) {
        return receipt == null ? null : receipt.share();
    }
}
