package io.carillon.shard.will;

import io.carillon.record.SessionRow;
import io.carillon.shard.state.ShardContext;
import java.util.HashMap;
import java.util.Map;

/**
 * Wills of connections that others have replaced, in a cluster: the node of each knows whether its
 * client had said goodbye before [MQTT-3.1.2-10], and that may be on its way. Who says nothing for
 * a while has not heard of one. Bounded by the connections of that while. On the shard's loop.
 */
public final class ReplacedWills {
    /** A standalone node waits only for a connection that holds a batched message. */
    private static final long STANDALONE_MILLIS_MAX = 5_000;

    private final ShardContext shard;
    private final Wills wills;

    /** By attachment. */
    private final Map<Long, SessionRow> waiting = new HashMap<>();

    public ReplacedWills(ShardContext shard, Wills wills) {
        this.shard = shard;
        this.wills = wills;
    }

    /** Keeps a will, which is stored in a row of its own, until its connection has ended. */
    public void await(SessionRow will) {
        wills.due(will);
        wills.prefetch(will);
        waiting.put(will.attachment(), StoredWills.connected(will));
        long millis =
                shard.settings().isClustered()
                        ? shard.settings().reattachMillis()
                        : STANDALONE_MILLIS_MAX;
        shard.schedule(millis, () -> timedOut(will));
    }

    private void timedOut(SessionRow will) {
        if (!waiting.containsKey(will.attachment())) {
            return; // already published or dropped
        }
        if (!shard.journal().isOpen()) {
            await(will); // or it is for the next leader
        } else {
            ended(will.attachment(), false);
        }
    }

    /** The node of a connection says how it ended, or is gone. */
    public void ended(long attachment, boolean dropWill) {
        SessionRow will = waiting.get(attachment);
        if (will == null) {
            return;
        }
        if (dropWill) {
            wills.drop(will);
        } else {
            wills.publish(will);
        }
        waiting.remove(attachment);
    }
}
