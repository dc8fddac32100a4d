package io.carillon.net.connection;

import io.carillon.auth.Identity;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.session.QueueSize;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection, as people see it.
 *
 * @param certificate what it has shown, whether or not that says who it is
 * @param tls version and cipher suite, or null without TLS
 * @param keepAliveSeconds 0 for none
 * @param paused why nothing is read from it now, or sent to it
 * @param session of a client whose session ends with its connection; else null
 */
public record ConnectionInfo(
        Identity identity,
        @Nullable X509Certificate certificate,
        MqttVersion version,
        @Nullable String tls,
        long sinceMillis,
        int keepAliveSeconds,
        int receiveMaximum,
        Traffic traffic,
        List<String> paused,
        @Nullable Transient session) {

    /** The traffic since it was accepted: messages, and bytes of MQTT. */
    public record Traffic(long messagesIn, long messagesOut, long bytesIn, long bytesOut) {}

    /**
     * A session that ends with its connection.
     *
     * @param subscriptions those that were asked for
     * @param subscriptionCount how many there are
     */
    public record Transient(
            QueueSize queue, List<Subscription> subscriptions, int subscriptionCount) {}
}
