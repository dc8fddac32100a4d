package io.carillon.embedded;

import io.carillon.net.listen.BoundListener;
import io.carillon.node.Broker;
import io.carillon.node.deployment.StartException;
import java.net.InetSocketAddress;
import java.util.Map;

/**
 * An MQTT broker in this JVM: a standalone node that keeps everything in memory. It has the
 * listeners {@code tcp} and {@code websocket} on free ports of 127.0.0.1. Any number may run at
 * once, and any thread may call.
 */
public final class Carillon implements AutoCloseable {
    private final Broker broker;

    private Carillon(Broker broker) {
        this.broker = broker;
    }

    /** Starts a broker; on return it accepts clients. */
    public static Carillon start() {
        return start(Map.of());
    }

    /**
     * Starts a broker with these settings; on return it accepts clients.
     *
     * @param settings by the keys of {@code carillon.yaml}, such as {@code mqtt.maxQos}
     * @throws IllegalArgumentException if a setting is wrong, or needs what this broker lacks
     * @throws IllegalStateException if a port or a file can't be used
     */
    public static Carillon start(Map<String, String> settings) {
        try {
            return new Carillon(Broker.startInMemory(Settings.read(settings)));
        } catch (StartException e) {
            throw new IllegalStateException("carillon cannot start: " + e.getMessage(), e);
        }
    }

    /** The IP address of the listener {@code tcp}. */
    public String host() {
        return address("tcp").getAddress().getHostAddress();
    }

    /** The port of the listener {@code tcp}. */
    public int port() {
        return address("tcp").getPort();
    }

    /** The listener {@code tcp} as clients name it, such as {@code tcp://127.0.0.1:40123}. */
    public String uri() {
        return "tcp://" + BoundListener.hostAndPort(address("tcp"));
    }

    /**
     * Where a listener accepts: {@code tcp}, {@code websocket}, or one of the settings.
     *
     * @throws IllegalArgumentException if there is none of that name
     */
    public InetSocketAddress address(String listener) {
        return broker.address(listener);
    }

    /** Disconnects the clients, frees the ports and forgets all state. May be called again. */
    @Override
    public void close() {
        broker.close();
    }
}
