package io.carillon.node.cluster.messaging;

import io.carillon.cluster.link.message.Delivery;
import io.carillon.cluster.messaging.PeerMessageDispatcher;
import io.carillon.cluster.messaging.PeerMessageType;
import io.carillon.cluster.messaging.PeerSender;
import io.carillon.loop.Loop;
import io.carillon.shard.api.ConsumerLag;
import java.nio.ByteBuffer;

/** Shares {@link ConsumerLag} with the other nodes. Reports exist only from feature level 3. */
public final class ConsumerLagProtocol {
    private static final long POLL_MILLIS = 100;

    private ConsumerLagProtocol() {}

    /** On the cluster loop. */
    public static void start(
            Loop loop, PeerSender sender, PeerMessageDispatcher dispatcher, ConsumerLag lag) {
        dispatcher.on(
                PeerMessageType.CONSUMER_LAG,
                (_, body) -> {
                    if (body.remaining() >= Integer.BYTES) {
                        lag.fromPeer(Math.max(1, body.getInt()));
                    }
                });
        poll(loop, sender, lag.forPeers());
    }

    private static void poll(Loop loop, PeerSender sender, ConsumerLag.Reports reports) {
        loop.schedule(POLL_MILLIS, () -> poll(loop, sender, reports));
        long millis = reports.poll();
        if (millis != ConsumerLag.NONE) {
            byte[] body = ByteBuffer.allocate(Integer.BYTES).putInt((int) millis).array();
            sender.tellAll(Delivery.URGENT, PeerMessageType.CONSUMER_LAG, body);
        }
    }
}
