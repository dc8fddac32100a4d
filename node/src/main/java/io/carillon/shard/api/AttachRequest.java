package io.carillon.shard.api;

import io.carillon.mqtt.packet.Will;
import io.carillon.record.Principal;
import org.jspecify.annotations.Nullable;

/**
 * A connection's request to be attached to its client ID.
 *
 * @param clientId never empty
 * @param principal the authenticated identity; a live connection is taken over only by the same
 *     user
 * @param sessionExpirySeconds how long the session outlives the connection, within the server's
 *     limit; 0 makes it transient
 * @param receiveMaximum how many QoS 1 and 2 messages may be in flight to the client, 1 to 65,535
 * @param caller the connection's cluster-wide number, by which a leader recognizes a repeated
 *     request; 0 if the request is made only once
 * @param address of a client that has presence events; else null
 */
public record AttachRequest(
        String clientId,
        Principal principal,
        boolean cleanStart,
        long sessionExpirySeconds,
        int receiveMaximum,
        @Nullable Will will,
        ClientChannel channel,
        long caller,
        @Nullable String address) {

    public AttachRequest withoutWill() {
        return new AttachRequest(
                clientId,
                principal,
                cleanStart,
                sessionExpirySeconds,
                receiveMaximum,
                null,
                channel,
                caller,
                address);
    }

    /** Returns a repeatable copy, with the connection's ID and another channel. */
    public AttachRequest withCaller(long connection, ClientChannel way) {
        return new AttachRequest(
                clientId,
                principal,
                cleanStart,
                sessionExpirySeconds,
                receiveMaximum,
                will,
                way,
                connection,
                address);
    }
}
