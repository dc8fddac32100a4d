package io.carillon.net.publish;

import io.carillon.loop.OnEventLoop;
import io.carillon.net.connection.ClientConnection;
import io.carillon.net.connection.PublishRate;
import io.carillon.net.loop.NetCount;
import io.carillon.net.loop.ReadGate;
import io.carillon.net.loop.Timeouts;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads more slowly from a client that publishes more than it may: nothing is lost by it. What one
 * second allows may come at once. Source: the generic cell rate algorithm (ITU-T I.371, Annex A).
 */
@OnEventLoop
final class PublishThrottle extends Timeouts.Entry {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.net");
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final ClientConnection connection;
    private final String clientId;
    private final PublishRate rate;
    private boolean logged;

    // Until when the rate has been used up, if the client had kept to it.
    private long messagesUntil;
    private long bytesUntil;

    PublishThrottle(ClientConnection connection, String clientId, PublishRate rate) {
        this.connection = connection;
        this.clientId = clientId;
        this.rate = rate;
        this.messagesUntil = now();
        this.bytesUntil = messagesUntil;
    }

    /** A message of that size has come: the next one may have to wait. */
    void published(int bytes) {
        long now = now();
        messagesUntil = used(messagesUntil, now, 1, rate.messages());
        bytesUntil = used(bytesUntil, now, bytes, rate.bytes());
        long early = Math.max(messagesUntil - now, bytesUntil - now) - SECOND;
        if (early > 0) {
            connection.gate().close(ReadGate.Reason.PUBLISH_RATE);
            connection.deliveryLoop().timeouts().set(this, early);
            connection.count(NetCount.PUBLISHERS_THROTTLED);
            if (!logged) {
                logged = true;
                LOG.info(
                        "client {} at {} publishes more than mqtt.publishRate allows and is read"
                                + " from more slowly",
                        clientId,
                        connection.address());
            }
        }
    }

    private static long used(long until, long now, long amount, long perSecond) {
        long from = until - now > 0 ? until : now;
        return perSecond == 0 ? from : from + (long) ((double) amount * SECOND / perSecond);
    }

    private long now() {
        return connection.deliveryLoop().loop().ticker().nanoTime();
    }

    @Override
    protected void timedOut() {
        connection.gate().open(ReadGate.Reason.PUBLISH_RATE);
    }

    void stop() {
        connection.deliveryLoop().timeouts().clear(this);
    }
}
