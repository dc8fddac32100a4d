package io.carillon.delivery;

import io.carillon.shard.Publication;
import io.carillon.shard.Receipt;
import io.carillon.shard.ShardMessage;
import io.carillon.shard.ShardMessage.Purpose;
import io.carillon.shard.Shards;
import io.carillon.shard.SharedSelection;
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

    private final int firstShardLane;
    private final Shards shards;

    /**
     * @param firstShardLane the lane of the first shard; the others follow
     */
    public LocalShardDelivery(int firstShardLane, Shards shards) {
        this.firstShardLane = firstShardLane;
        this.shards = shards;
    }

    @Override
    public void retain(Publication publication, @Nullable PublishReceipt receipt) {
        shards.retain(publication, share(receipt));
    }

    @Override
    public long place(Subscriber member) {
        int lane = member.lane();
        return lane < firstShardLane ? FORMER_TRANSIENTS : lane - firstShardLane;
    }

    @Override
    public void handOut(
            Publication publication,
            LoopTargets[] lanes,
            List<Target> members,
            List<SharedSelection.One> chosen,
            @Nullable PublishReceipt receipt) {
        for (LoopTargets each : lanes) {
            if (each.lane() >= firstShardLane) {
                handOut(publication, each.lane(), each.targets(), receipt);
            }
        }
        for (Target member : members) {
            handOut(publication, member.subscriber().lane(), Targets.of(member), receipt);
        }
        for (SharedSelection.One one : chosen) {
            handOut(publication, one, receipt);
        }
    }

    /** Who was chosen before a crash was one of its shard, or is gone with its connection. */
    private void handOut(
            Publication publication, SharedSelection.One one, @Nullable PublishReceipt receipt) {
        Target member = one.target();
        if (member != null) {
            handOut(publication, member.subscriber().lane(), Targets.of(member), receipt);
        } else if (one.selected().place() != FORMER_TRANSIENTS) {
            Purpose purpose = new Purpose.Member(one.selected().sharedFilter());
            ShardMessage shardMessage = new ShardMessage(publication, purpose, null);
            shards.give((int) one.selected().place(), shardMessage, share(receipt));
        }
    }

    private void handOut(
            Publication publication, int lane, Targets targets, @Nullable PublishReceipt receipt) {
        shards.handOut(lane - firstShardLane, publication, targets, share(receipt));
    }

    private static @Nullable Receipt share(@Nullable PublishReceipt receipt) {
        return receipt == null ? null : receipt.share();
    }
}
