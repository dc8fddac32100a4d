package io.carillon.net.connection;

import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.net.loop.NetCount;
import io.carillon.net.loop.Timeouts;
import java.util.concurrent.TimeUnit;

/** Disconnects a client whose outbound buffer is full, and which has stopped reading. */
@OnEventLoop
final class SlowReader extends Timeouts.Entry {
    private final ClientConnection connection;
    private final long timeoutNanos;
    private boolean waiting;

    SlowReader(ClientConnection connection, long timeoutMillis) {
        this.connection = connection;
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    }

    void congested(boolean congested) {
        if (!congested) {
            stop();
        } else if (!waiting && !isBridge()) {
            waiting = true;
            connection.deliveryLoop().timeouts().set(this, timeoutNanos);
        }
    }

    /** A bridge watches its remote link itself. */
    private boolean isBridge() {
        return connection.listener().transport() == ListenerInfo.Transport.IN_PROCESS;
    }

    void stop() {
        waiting = false;
        connection.deliveryLoop().timeouts().clear(this);
    }

    @Override
    protected void timedOut() {
        long left = timeoutNanos - connection.out().nanosSinceProgress();
        if (left > 0) {
            connection.deliveryLoop().timeouts().set(this, left);
            return;
        }
        connection.count(NetCount.SLOW_READERS_DISCONNECTED);
        connection.close(
                ReasonCode.QUOTA_EXCEEDED,
                "slow consumer: the client is not reading from its connection");
    }
}
