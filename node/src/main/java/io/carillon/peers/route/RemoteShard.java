package io.carillon.peers.route;

import io.carillon.topic.DeliveryLoops;
import io.carillon.topic.RemoteSubscribers;

/** The durable subscribers of a shard that another node leads. */
public final class RemoteShard extends RemoteSubscribers {
    private final int shard;

    RemoteShard(DeliveryLoops deliveryLoops, int shard) {
        super(deliveryLoops.remoteShardLoop(shard), "shard " + shard);
        this.shard = shard;
    }

    public int shard() {
        return shard;
    }
}
