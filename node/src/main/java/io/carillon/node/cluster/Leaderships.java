package io.carillon.node.cluster;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.link.Delivery;
import io.carillon.cluster.ownership.Leaders;
import io.carillon.cluster.ownership.LeadershipAnnouncer;
import io.carillon.cluster.ownership.OwnershipBytes;
import io.carillon.loop.Loop;
import java.nio.ByteBuffer;

/** Who leads which shard: what this node hears of it and says of its own. On the cluster loop. */
record Leaderships(
        Leaders leaders, LeaderBook book, OwnershipMap said, LeadershipAnnouncer announcer) {

    static Leaderships of(NodeId self, int shards, Loop loop, PeerSender sender) {
        Leaders leaders = new Leaders(loop, shards);
        OwnershipMap said =
                new OwnershipMap(
                        loop,
                        each ->
                                sender.tellAll(
                                        Delivery.KEPT,
                                        PeerMessageType.LEADERS,
                                        OwnershipBytes.encode(each)));
        return new Leaderships(
                leaders,
                new LeaderBook(leaders, shards),
                said,
                new LeadershipAnnouncer(self, leaders, said, loop));
    }

    void at(PeerMessageDispatcher dispatcher) {
        dispatcher.onUp(_ -> said.repeat());
        dispatcher.on(PeerMessageType.LEADERS, (_, body) -> hear(body));
    }

    private void hear(ByteBuffer body) {
        said.heard(OwnershipBytes.decode(PeerMessageDispatcher.copy(body)));
    }
}
