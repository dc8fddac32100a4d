package io.carillon.net.connect;

import io.carillon.net.loop.EventLoopDelivery;
import io.carillon.net.loop.ReadGate;
import io.carillon.net.loop.Timeouts;
import java.util.concurrent.TimeUnit;

/**
 * Notices that a client is silent for one and a half times its keep alive [MQTT-3.1.2-22]
 * [MQTT3-3.1.2-24]. A packet costs a timestamp; one timeout per connection looks at it about once
 * per keep alive. On the event loop.
 */
final class KeepAlive extends Timeouts.Entry {
    private final EventLoopDelivery deliveryLoop;
    private final ReadGate gate;
    private final long silenceNanosMax;
    private final Runnable expired;
    private long heardNanos;

    /**
     * Starts at once.
     *
     * @param seconds 1 or more
     * @param expired ends the connection
     */
    KeepAlive(EventLoopDelivery deliveryLoop, ReadGate gate, int seconds, Runnable expired) {
        this.deliveryLoop = deliveryLoop;
        this.gate = gate;
        this.silenceNanosMax = TimeUnit.SECONDS.toNanos(seconds) * 3 / 2;
        this.expired = expired;
        heard();
        deliveryLoop.timeouts().set(this, silenceNanosMax);
    }

    /** What was agreed with the client. */
    int seconds() {
        return (int) TimeUnit.NANOSECONDS.toSeconds(silenceNanosMax * 2 / 3);
    }

    /** A packet has come. */
    void heard() {
        heardNanos = deliveryLoop.loop().ticker().nanoTime();
    }

    void stop() {
        deliveryLoop.timeouts().clear(this);
    }

    @Override
    protected void timedOut() {
        if (!gate.isOpen()) {
            // We don't listen: that is not the client's silence.
            heard();
        }
        long left = silenceNanosMax - (deliveryLoop.loop().ticker().nanoTime() - heardNanos);
        if (left <= 0) {
            expired.run();
        } else {
            deliveryLoop.timeouts().set(this, left);
        }
    }
}
