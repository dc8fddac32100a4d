package io.carillon.net.sn;

import io.carillon.address.AddressGroups;
import io.carillon.mqtt.packet.QoS;
import java.net.InetSocketAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings for all clients of a gateway.
 *
 * @param gatewayId 1 to 255, as ADVERTISE and GWINFO tell it
 * @param messageBytesMax largest packet, in both directions
 * @param retryMillis after which an unanswered packet is sent again
 * @param retriesMax how often
 * @param topicsMax topic ids of one client
 * @param heldBytesMax QoS 0 messages that wait for one client
 * @param datagramRateMax datagrams a second from one address; 0 is no limit
 * @param addresses which ones count as one
 * @param clientsMax clients of one gateway
 * @param predefinedTopics by their ids
 * @param publisherId client id under which messages of QoS -1 are published, or null to drop them
 * @param advertiseTo where ADVERTISE is sent, or null
 * @param maximumQos that the broker takes
 * @param retainAvailable whether the broker takes retained messages
 * @param keepAliveSecondsMax the broker's longest keep alive; 0 is no limit
 * @param secured whether clients speak by DTLS: who comes from another port is somebody else then
 */
public record SnSettings(
        int gatewayId,
        int messageBytesMax,
        long retryMillis,
        int retriesMax,
        int topicsMax,
        int heldBytesMax,
        int datagramRateMax,
        AddressGroups addresses,
        int clientsMax,
        Map<Integer, String> predefinedTopics,
        @Nullable String publisherId,
        @Nullable InetSocketAddress advertiseTo,
        long advertiseMillis,
        QoS maximumQos,
        boolean retainAvailable,
        int keepAliveSecondsMax,
        boolean secured) {
    public SnSettings {
        predefinedTopics = Map.copyOf(predefinedTopics);
    }
}
