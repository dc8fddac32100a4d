package io.carillon.topic;

/**
 * Numbers the delivery loops of a node in a cluster: event loops first, then all shards, then all
 * shards once more for when another node leads them, then other nodes. On the last two kinds nobody
 * lives but a {@link RemoteSubscribers} each. A node that is alone has the first two kinds only.
 *
 * <p>Subscribers that other nodes hear of together are a <em>party</em>: all transient ones are
 * one, the durable ones of each shard are another. Remote subscribers belong to none.
 *
 * @param eventLoops how many event loops there are
 * @param shards how many shards there are
 */
public record DeliveryLoops(int eventLoops, int shards) {
    /** The party of the transient subscribers. */
    public static final int TRANSIENTS = 0;

    private static final int NO_PARTY = -1;

    /** The kinds of delivery loop. */
    public enum Kind {
        /** An event loop with its transient subscribers. */
        EVENT_LOOP,
        /** A shard with its durable subscribers, led by this node. */
        SHARD,
        /** A shard that another node leads. */
        REMOTE_SHARD,
        /** Another node with its transient subscribers. */
        PEER
    }

    public Kind kind(int deliveryLoop) {
        if (deliveryLoop < eventLoops) {
            return Kind.EVENT_LOOP;
        }
        if (deliveryLoop < eventLoops + shards) {
            return Kind.SHARD;
        }
        return deliveryLoop < eventLoops + 2 * shards ? Kind.REMOTE_SHARD : Kind.PEER;
    }

    /** The delivery loop of a shard's own subscribers. */
    public int shardLoop(int shard) {
        return eventLoops + shard;
    }

    /** The delivery loop of the stand-in for a shard. */
    public int remoteShardLoop(int shard) {
        return eventLoops + shards + shard;
    }

    /**
     * The delivery loop of the stand-in for another node; these have an index from 0 without bound.
     */
    public int peerLoop(int peer) {
        return eventLoops + 2 * shards + peer;
    }

    /** The shard of a delivery loop that stands for one, led here or not. */
    public int shardOf(int deliveryLoop) {
        return switch (kind(deliveryLoop)) {
            case SHARD -> deliveryLoop - eventLoops;
            case REMOTE_SHARD -> deliveryLoop - eventLoops - shards;
            case EVENT_LOOP, PEER ->
                    throw new IllegalArgumentException("loop " + deliveryLoop + " is no shard's");
        };
    }

    /** Whether a match has the client's clean session on this node. */
    public boolean hasTransient(LoopTargets[] match, String clientId) {
        for (LoopTargets each : match) {
            if (each.deliveryLoop() >= eventLoops) {
                continue;
            }
            for (Target[] chunk : each.targets().chunks()) {
                for (Target target : chunk) {
                    if (target.subscriber().clientId().equals(clientId)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** The party of a shard's durable subscribers. */
    public static int partyOf(int shard) {
        return 1 + shard;
    }

    /** The number of parties; they are numbered from 0. */
    public int parties() {
        return 1 + shards;
    }

    /** The party of the subscribers on a delivery loop; negative if they have none. */
    int partyOfLoop(int deliveryLoop) {
        return switch (kind(deliveryLoop)) {
            case EVENT_LOOP -> TRANSIENTS;
            case SHARD -> partyOf(deliveryLoop - eventLoops);
            case REMOTE_SHARD, PEER -> NO_PARTY;
        };
    }
}
