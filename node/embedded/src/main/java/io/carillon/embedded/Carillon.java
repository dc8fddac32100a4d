package io.carillon.embedded;

import io.carillon.net.listen.BoundListener;
import io.carillon.node.Broker;
import io.carillon.node.deployment.StartException;
import java.net.InetSocketAddress;
import java.util.Map;

/**
 * An embedded, in-memory MQTT broker. By default its listeners {@code tcp} and {@code websocket}
 * bind free ports on 127.0.0.1. Instances are thread-safe, and several can run in one JVM.
 */
public final class Carillon implements AutoCloseable {
    private final Broker broker;

    private Carillon(Broker broker) {
        this.broker = broker;
    }

    /** Starts a broker and returns once it accepts clients. */
    public static Carillon start() {
        return start(Map.of());
    }

    /**
     * Starts a broker with these settings and returns once it accepts clients.
     *
     * @param settings values by {@code carillon.yaml} key, such as {@code mqtt.maxQos}
     * @throws IllegalArgumentException if a setting is invalid or unsupported in an embedded broker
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

    /** The URI of the listener {@code tcp}, such as {@code tcp://127.0.0.1:40123}. */
    public String uri() {
        return "tcp://" + BoundListener.hostAndPort(address("tcp"));
    }

    /**
     * The bound address of a listener: {@code tcp}, {@code websocket}, or one defined in the
     * settings.
     *
     * @throws IllegalArgumentException if no listener has that name
     */
    public InetSocketAddress address(String listener) {
        return broker.address(listener);
    }

    /** Disconnects all clients, releases the ports and discards all state. Idempotent. */
    @Override
    public void close() {
        broker.close();
    }
}
