package io.carillon.peers.session;

import io.carillon.loop.Loop;
import io.carillon.session.SessionCommand.Detach;
import io.carillon.shard.Shards;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Ends the connections of departed nodes a few at a time, so that their wills don't delay the
 * messages of connected clients. On its lane (a loop for traffic between nodes). Bounded by those
 * nodes' connections.
 */
final class VanishedConnections {
    private static final int SLICE_CONNECTIONS = 8;

    /**
     * Identifies a connection at its shard, independently of the link numbers that its node
     * assigns.
     */
    record AttachmentKey(String clientId, long attachment) {
        static AttachmentKey of(RemoteClientChannel channel) {
            return new AttachmentKey(channel.clientId(), channel.attachment);
        }

        // The generated methods are slow until compiled, and a failover calls them for a whole
        // fleet.
        @Override
        public int hashCode() {
            return clientId.hashCode();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof AttachmentKey key
                    && attachment == key.attachment
                    && clientId.equals(key.clientId);
        }
    }

    private final Shards shards;
    private final Loop loop;
    private final FailoverPriority priority;

    /** The connections to end, by shard. A shard is listed while its next slice is scheduled. */
    private final Map<Integer, LinkedHashSet<AttachmentKey>> byShard = new HashMap<>();

    VanishedConnections(Shards shards, Loop loop, FailoverPriority priority) {
        this.priority = priority;
        this.shards = shards;
        this.loop = loop;
    }

    void add(AttachmentKey connection) {
        int shard = shards.number(connection.clientId());
        LinkedHashSet<AttachmentKey> pending = byShard.get(shard);
        if (pending == null) {
            pending = new LinkedHashSet<>();
            byShard.put(shard, pending);
            pending.add(connection);
            endSlice(shard, pending);
        } else {
            pending.add(connection);
        }
    }

    /** Spares a connection whose node has returned and announced it again. */
    void reattached(AttachmentKey connection) {
        LinkedHashSet<AttachmentKey> pending = byShard.get(shards.number(connection.clientId()));
        if (pending != null) {
            pending.remove(connection);
        }
    }

    private void endSlice(int shard, SequencedSet<AttachmentKey> pending) {
        if (pending.isEmpty()) {
            byShard.remove(shard);
            return;
        }
        for (int i = 0; i < SLICE_CONNECTIONS && !pending.isEmpty(); i++) {
            AttachmentKey key = pending.removeFirst();
            shards.execute(key.clientId(), key.attachment(), new Detach(false, -1));
        }
        Runnable next = () -> priority.runAfterFailover(shard, () -> endSlice(shard, pending));
        shards.runAfterWills(shard, () -> loop.offer(next));
    }
}
