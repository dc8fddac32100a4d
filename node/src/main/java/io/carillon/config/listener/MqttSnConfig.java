package io.carillon.config.listener;

import io.carillon.config.schema.BindAddress;
import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Problems;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Units;
import io.carillon.config.schema.ValueType;
import io.carillon.config.schema.Values;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The settings for clients of listeners of type mqttsn or mqttsns.
 *
 * @param gatewayId 1 to 255
 * @param messageBytesMax largest packet
 * @param retryMillis until a packet without an answer is sent again
 * @param retriesMax how often
 * @param topicsMax topic ids of one client
 * @param heldBytesMax QoS 0 messages that wait for one client
 * @param datagramRateMax a second from one address; 0 is no limit
 * @param predefinedTopics by their ids
 * @param users by client ids
 * @param openPublisher the user who publishes what comes with QoS -1; without one it is dropped
 * @param advertiseTo where the gateway tells that it is there; without it nowhere
 */
public record MqttSnConfig(
        int gatewayId,
        int messageBytesMax,
        long retryMillis,
        int retriesMax,
        int topicsMax,
        int heldBytesMax,
        int datagramRateMax,
        Map<Integer, String> predefinedTopics,
        Map<String, String> users,
        Optional<String> openPublisher,
        Optional<BindAddress> advertiseTo,
        long advertiseMillis) {
    private static final ValueType<String> USER =
            Types.text(
                    Pattern.compile("[^,=\\p{Cntrl}]{1,256}"), "a user name without ',' and '='");

    public static final KeyGroup KEYS = new KeyGroup();

    static final Key<Integer> GATEWAY_ID =
            KEYS.of(
                    "mqttsn.gatewayId",
                    Types.integer(1, 255),
                    "1",
                    "What this gateway is called; another number for each one that clients can find");

    static final Key<Long> MESSAGE_BYTES_MAX =
            KEYS.of(
                    "mqttsn.maxMessageSize",
                    Units.bytes("128", "60000"),
                    "1200",
                    "Largest packet, in one datagram; a message with its topic has to fit into it");

    static final Key<Long> RETRY_TIME =
            KEYS.of(
                    "mqttsn.retryTime",
                    Units.millis("250ms", "10m"),
                    "10s",
                    "Time until a packet that a client has not answered is sent again");

    static final Key<Integer> RETRIES_MAX =
            KEYS.of(
                    "mqttsn.retries",
                    Types.integer(0, 20),
                    "4",
                    "How often it is sent again until the client counts as lost");

    static final Key<Integer> TOPICS_MAX =
            KEYS.of(
                    "mqttsn.maxTopicsPerClient",
                    Types.integer(8, 10_000),
                    "256",
                    "Topic ids of one client; beyond, the one that was not used for longest goes");

    static final Key<Long> HELD_BYTES_MAX =
            KEYS.of(
                    "mqttsn.heldBytes",
                    Units.bytes("1KiB", "64MiB"),
                    "16KiB",
                    "QoS 0 messages that wait for a client that sleeps or is slow; the oldest go");

    static final Key<Long> DATAGRAM_RATE_MAX =
            KEYS.of(
                    "mqttsn.datagramRate",
                    Units.orWord("off", 0, Units.count(1, 10_000_000)),
                    "off",
                    "Most datagrams a second from one address; further ones are dropped");

    static final Key<List<String>> PREDEFINED_TOPICS =
            KEYS.optional(
                    "mqttsn.predefinedTopics",
                    Types.list(
                            Types.text(
                                    Pattern.compile("[1-9][0-9]{0,4}=[^,+#\\p{Cntrl}]{1,1024}"),
                                    "ID=TOPIC, such as 1=home/temp")),
                    "1=home/temp, 2=home/door",
                    "Topics with ids that all clients know without asking, ID=TOPIC");

    static final Key<List<String>> USERS =
            KEYS.optional(
                    "mqttsn.users",
                    Types.list(
                            Types.text(
                                    Pattern.compile(
                                            "[^,=\\p{Cntrl}]{1,256}=[^,=\\p{Cntrl}]{1,256}"),
                                    "CLIENTID=USER")),
                    "meter-1=meters, meter-2=meters",
                    "Users that client ids stand for, CLIENTID=USER: MQTT-SN has no passwords");

    static final Key<String> OPEN_PUBLISHER =
            KEYS.optional(
                    "mqttsn.openPublisher",
                    USER,
                    "sensors",
                    "User as whom messages of QoS -1 are published, which come from anybody; without"
                            + " one they are dropped");

    static final Key<BindAddress> ADVERTISE_TO =
            KEYS.optional(
                    "mqttsn.advertise.address",
                    Types.REACHABLE,
                    "192.168.1.255:1884",
                    "Broadcast address at which clients are told of this gateway");

    static final Key<Long> ADVERTISE_INTERVAL =
            KEYS.of(
                    "mqttsn.advertise.interval",
                    Units.millis("1s", "65535s"),
                    "15m",
                    "Time between two of these");

    public static MqttSnConfig from(Values values, Problems problems) {
        Map<Integer, String> topics = new LinkedHashMap<>();
        pairs(PREDEFINED_TOPICS, values, problems)
                .forEach((id, topic) -> topics.put(Integer.parseInt(id), topic));
        if (topics.keySet().stream().anyMatch(id -> id >= 65_535)) {
            problems.add(
                    values.origin(PREDEFINED_TOPICS.path()),
                    PREDEFINED_TOPICS.path() + ": an id is from 1 to 65534");
        }
        return new MqttSnConfig(
                values.get(GATEWAY_ID),
                Math.toIntExact(values.get(MESSAGE_BYTES_MAX)),
                values.get(RETRY_TIME),
                values.get(RETRIES_MAX),
                values.get(TOPICS_MAX),
                Math.toIntExact(values.get(HELD_BYTES_MAX)),
                Math.toIntExact(values.get(DATAGRAM_RATE_MAX)),
                topics,
                pairs(USERS, values, problems),
                values.find(OPEN_PUBLISHER),
                values.find(ADVERTISE_TO),
                values.get(ADVERTISE_INTERVAL));
    }

    /** What stands before each first equals sign, with what stands behind it. */
    private static Map<String, String> pairs(
            Key<List<String>> key, Values values, Problems problems) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String pair : values.find(key).orElse(List.of())) {
            String[] parts = pair.split("=", 2);
            if (pairs.put(parts[0], parts[1]) != null) {
                problems.add(
                        values.origin(key.path()), key.path() + " names " + parts[0] + " twice");
            }
        }
        return pairs;
    }
}
