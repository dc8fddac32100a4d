package io.carillon.net.connection;

import io.netty.channel.Channel;
import java.security.cert.X509Certificate;
import org.jspecify.annotations.Nullable;

/**
 * The listener that accepted a connection.
 *
 * @param name its name in the configuration
 * @param transport how bytes travel, for logs and access rules
 */
public record ListenerInfo(
        String name,
        Transport transport,
        ClientCertificates certificates,
        Compatibility compatibility) {
    public ListenerInfo(String name, Transport transport, ClientCertificates certificates) {
        this(name, transport, certificates, Compatibility.NONE);
    }

    /** The transport below MQTT. */
    public enum Transport {
        TCP,
        TLS,
        WEBSOCKET,
        SECURE_WEBSOCKET,
        UDP,
        DTLS,
        /** From a part of the broker itself: no client of the network has it. */
        IN_PROCESS
    }

    /** Finds the certificate by which the client of a channel proved itself, once TLS is up. */
    @FunctionalInterface
    public interface ClientCertificates {
        /** No listener without TLS has any. */
        ClientCertificates NONE = _ -> null;

        @Nullable X509Certificate of(Channel channel);
    }

    public boolean usesTcp() {
        return switch (transport) {
            case TCP, TLS, WEBSOCKET, SECURE_WEBSOCKET -> true;
            case UDP, DTLS, IN_PROCESS -> false;
        };
    }
}
