package io.carillon.config.node;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Units;

/** The keys {@code mqtt.*}: the protocol's limits. Times are milliseconds, and "off" is 0. */
public final class MqttKeys {
    public static final KeyGroup KEYS = new KeyGroup();

    /** The session expiry interval that means no expiry, in seconds. */
    public static final long NEVER = 0xFFFF_FFFFL;

    public static final Key<Integer> MAX_CONNECTIONS =
            KEYS.of(
                    "mqtt.maxConnections",
                    Types.integer(1, 10_000_000),
                    "100000",
                    "Most connections at once; further ones are refused");

    public static final Key<Integer> MAX_CONNECTIONS_PER_ADDRESS =
            KEYS.of(
                    "mqtt.maxConnectionsPerAddress",
                    Units.asInt(Units.orWord("off", 0, Units.count(1, 10_000_000))),
                    "off",
                    "Most connections from one address; clients behind one router share theirs");

    public static final Key<Integer> MAX_CONNECTIONS_PER_USER =
            KEYS.of(
                    "mqtt.maxConnectionsPerUser",
                    Units.asInt(Units.orWord("off", 0, Units.count(1, 10_000_000))),
                    "off",
                    "Most connections of one user to this node");

    public static final Key<Integer> IPV6_PREFIX_LENGTH =
            KEYS.of(
                    "mqtt.ipv6PrefixLength",
                    Types.integer(32, 128),
                    "64",
                    "IPv6 addresses that begin with as many equal bits count as one for limits by"
                            + " address; 128 for each by itself");

    public static final Key<Integer> CONNECTION_RATE_PER_ADDRESS =
            KEYS.of(
                    "mqtt.connectionRate.perAddress",
                    Units.asInt(Units.orWord("off", 0, Units.count(1, 1_000_000))),
                    "off",
                    "Most new connections a second from one address; further ones are closed at once");

    public static final Key<Integer> CONNECTION_RATE_BURST =
            KEYS.of(
                    "mqtt.connectionRate.burst",
                    Units.asInt(Units.count(1, 1_000_000)),
                    "100",
                    "How many of these may come at once, as after a failure of a router");

    public static final Key<Integer> FLAPPING_CONNECTS =
            KEYS.of(
                    "mqtt.flapping.connects",
                    Units.asInt(Units.orWord("off", 0, Units.count(2, 1_000_000))),
                    "off",
                    "How often one client id may connect within the next; more bans it (carillonctl"
                            + " ban list)");

    public static final Key<Long> FLAPPING_WITHIN =
            KEYS.of(
                    "mqtt.flapping.within",
                    Units.millis("1s", "1d"),
                    "1m",
                    "The time in which that is counted");

    public static final Key<Long> FLAPPING_BAN =
            KEYS.of(
                    "mqtt.flapping.ban",
                    Units.millis("1s", "30d"),
                    "5m",
                    "How long the client id is banned then");

    public static final Key<Long> OVERLOAD_LOOP_DELAY =
            KEYS.of(
                    "mqtt.overload.loopDelay",
                    Units.orWord("off", 0, Units.millis("10ms", "1m")),
                    "5s",
                    "Delay of event loops from which on new clients are refused for a while, and then"
                            + " publishers are not read from");

    public static final Key<Integer> OVERLOAD_HEAP_PERCENT =
            KEYS.of(
                    "mqtt.overload.heapPercent",
                    Units.asInt(Units.orWord("off", 0, Units.count(1, 100))),
                    "90",
                    "The same for how full the heap still is after a collection, in percent");

    public static final Key<Long> CONNECT_TIMEOUT =
            KEYS.of(
                    "mqtt.connectTimeout",
                    Units.millis("100ms", "10m"),
                    "10s",
                    "Longest time from the connection to an accepted CONNECT, TLS included");

    public static final Key<Integer> MAX_CONNECT_SIZE =
            KEYS.of(
                    "mqtt.maxConnectSize",
                    Units.asInt(Units.bytes("128", "16MiB")),
                    "64KiB",
                    "Largest CONNECT or AUTH, its will included, of a client not yet accepted");

    public static final Key<Long> KEEP_ALIVE_MAX =
            KEYS.of(
                    "mqtt.keepAliveMax",
                    Units.orWord("off", 0, Units.millis("1s", "65535s")),
                    "off",
                    "Longest keep-alive, and that of clients that ask for none; off for no limit");

    public static final Key<Integer> CLIENT_ID_MAX_BYTES =
            KEYS.of(
                    "mqtt.clientIdMaxBytes",
                    Types.integer(23, 65_535),
                    "1024",
                    "Longest client id, in bytes of UTF-8");

    public static final Key<Boolean> ALLOW_EMPTY_CLIENT_ID =
            KEYS.of(
                    "mqtt.allowEmptyClientId",
                    Types.BOOLEAN,
                    "true",
                    "Give an id to clients that connect without one");

    public static final Key<Integer> MAX_PACKET_SIZE =
            KEYS.clusterWide(
                    "mqtt.maxPacketSize",
                    // The largest remaining length and its five bytes of header.
                    Units.asInt(Units.bytes("1KiB", "268435460")),
                    "1MiB",
                    "Largest packet that clients may send");

    public static final Key<Integer> MAX_TOPIC_BYTES =
            KEYS.clusterWide(
                    "mqtt.maxTopicBytes",
                    Types.integer(64, 65_535),
                    "4096",
                    "Longest topic or topic filter, in bytes of UTF-8; 65535 is what MQTT allows");

    public static final Key<Integer> MAX_TOPIC_LEVELS =
            KEYS.of(
                    "mqtt.maxTopicLevels",
                    Types.integer(8, 65_535),
                    "128",
                    "Most levels of a topic or topic filter");

    public static final Key<Boolean> REJECT_CONTROL_CHARACTERS =
            KEYS.of(
                    "mqtt.rejectControlCharacters",
                    Types.BOOLEAN,
                    "false",
                    "Reject messages whose topic has a control character or a Unicode noncharacter, as Mosquitto does");

    public static final Key<Integer> MAX_USER_PROPERTIES =
            KEYS.of(
                    "mqtt.maxUserProperties",
                    Types.integer(0, 10_000),
                    "64",
                    "Most user properties of a packet");

    public static final Key<Boolean> VALIDATE_PAYLOAD_FORMAT =
            KEYS.of(
                    "mqtt.validatePayloadFormat",
                    Types.BOOLEAN,
                    "false",
                    "Refuse payloads that are said to be UTF-8 and aren't");

    public static final Key<Integer> RECEIVE_MAX =
            KEYS.of(
                    "mqtt.receiveMax",
                    Types.integer(1, 65_535),
                    "256",
                    "Most unacknowledged QoS 1 and 2 messages from one client");

    public static final Key<Integer> MAX_INFLIGHT =
            KEYS.of(
                    "mqtt.maxInflight",
                    Types.integer(1, 65_535),
                    "64",
                    "Most unacknowledged QoS 1 and 2 messages to one client");

    public static final Key<Integer> MAX_INFLIGHT_FAST =
            KEYS.of(
                    "mqtt.maxInflightFast",
                    Types.integer(1, 65_535),
                    "1024",
                    "The same for a transient session while its client acknowledges promptly, up to 5 per second of keep-alive; where"
                            + " only mqtt.maxInflight is set, that number");

    public static final Key<Integer> TOPIC_ALIAS_MAX =
            KEYS.of(
                    "mqtt.topicAliasMax",
                    Types.integer(0, 65_535),
                    "32",
                    "Most topic aliases that one client may use");

    public static final Key<Integer> OUTBOUND_TOPIC_ALIAS_MAX =
            KEYS.of(
                    "mqtt.outboundTopicAliasMax",
                    Types.integer(0, 65_535),
                    "32",
                    "Most topic aliases towards one client that allows them");

    public static final Key<Long> PUBLISH_TIMEOUT =
            KEYS.of(
                    "mqtt.publishTimeout",
                    Units.millis("100ms", "10m"),
                    "30s",
                    "Longest wait for a message to be stored; then it is not acknowledged");

    public static final Key<Long> PUBLISH_RATE_MESSAGES =
            KEYS.of(
                    "mqtt.publishRate.messages",
                    Units.orWord("off", 0, Units.count(1, 10_000_000)),
                    "off",
                    "Most messages a second from one client; it is read from more slowly beyond");

    public static final Key<Long> PUBLISH_RATE_BYTES =
            KEYS.of(
                    "mqtt.publishRate.bytes",
                    Units.orWord("off", 0, Units.bytes("1KiB", "1TiB")),
                    "off",
                    "The same in bytes of topic and payload");

    public static final Key<Integer> MAX_QOS =
            KEYS.of(
                    "mqtt.maxQos",
                    Types.integer(0, 2),
                    "2",
                    "Highest QoS of messages and subscriptions: 0, 1 or 2");

    public static final Key<Boolean> WILDCARD_SUBSCRIPTIONS =
            KEYS.of(
                    "mqtt.wildcardSubscriptions",
                    Types.BOOLEAN,
                    "true",
                    "Accept topic filters with + or #");

    public static final Key<Boolean> SHARED_SUBSCRIPTIONS =
            KEYS.of(
                    "mqtt.sharedSubscriptions",
                    Types.BOOLEAN,
                    "true",
                    "Accept shared subscriptions, $share/GROUP/FILTER");

    public static final Key<Boolean> QUEUE_PREFIX =
            KEYS.of(
                    "mqtt.queuePrefix",
                    Types.BOOLEAN,
                    "false",
                    "Treat $queue/FILTER as the shared subscription $share/$queue/FILTER, as EMQX does");

    public static final Key<Boolean> SUBSCRIPTION_IDENTIFIERS =
            KEYS.of(
                    "mqtt.subscriptionIdentifiers",
                    Types.BOOLEAN,
                    "true",
                    "Accept subscription identifiers");

    public static final Key<Long> SESSION_EXPIRY_MAX =
            KEYS.of(
                    "mqtt.sessionExpiryMax",
                    Units.orWord("never", NEVER * 1_000, Units.millis("0", "49709d")),
                    "7d",
                    "Longest life of a session whose client is away; never for no limit");

    public static final Key<Integer> MAX_SUBSCRIPTIONS_PER_CLIENT =
            KEYS.clusterWide(
                    "mqtt.maxSubscriptionsPerClient",
                    Types.integer(1, 10_000_000),
                    "10000",
                    "Most subscriptions of one client");

    public static final Key<Long> SESSIONS_MAX_BYTES =
            KEYS.of(
                    "mqtt.sessions.maxBytes",
                    Units.bytes("64KiB", "1024TiB"),
                    "8GiB",
                    "Most bytes of durable sessions, about: ids, wills and filters; then new ones"
                            + " are refused; by default at most half of the heap");

    public static final Key<Long> SESSIONS_MAX_BYTES_PER_USER =
            KEYS.clusterWide(
                    "mqtt.sessions.maxBytesPerUser",
                    Units.orWord("off", 0, Units.bytes("1KiB", "1024TiB")),
                    "off",
                    "The same for the sessions of one user");

    public static final Key<Long> OUTBOUND_MAX_BYTES =
            KEYS.of(
                    "mqtt.outbound.maxBytes",
                    Units.bytes("16KiB", "1GiB"),
                    "1MiB",
                    "Most bytes waiting for one slow client; beyond it QoS 0 messages are dropped;"
                            + " by default less on a small machine");

    public static final Key<Long> OUTBOUND_SLOW_READER_TIMEOUT =
            KEYS.of(
                    "mqtt.outbound.slowReaderTimeout",
                    Units.millis("1s", "1h"),
                    "30s",
                    "Longest time that as many bytes may wait; then the client is disconnected");

    public static final Key<Integer> QUEUE_MAX_MESSAGES =
            KEYS.clusterWide(
                    "mqtt.queue.maxMessages",
                    Types.integer(1, 100_000_000),
                    "100000",
                    "Most messages that wait for one client; they wait on disk");

    public static final Key<Long> QUEUE_MAX_BYTES =
            KEYS.clusterWide(
                    "mqtt.queue.maxBytes",
                    Units.bytes("1KiB", "1TiB"),
                    "64MiB",
                    "Most bytes that wait for one client");

    public static final Key<QueuePolicy> QUEUE_POLICY =
            KEYS.clusterWide(
                    "mqtt.queue.policy",
                    Types.choice(QueuePolicy.class),
                    "reject-new",
                    "What a full queue loses: reject-new (the new message) or drop-oldest");

    public static final Key<Boolean> QUEUE_QOS0_WHILE_OFFLINE =
            KEYS.clusterWide(
                    "mqtt.queue.qos0WhileOffline",
                    Types.BOOLEAN,
                    "false",
                    "Queue QoS 0 messages too for clients that are not connected");

    public static final Key<Boolean> RETAINED_ENABLED =
            KEYS.clusterWide(
                    "mqtt.retained.enabled",
                    Types.BOOLEAN,
                    "true",
                    "Keep retained messages; if not, clients are told and retaining is refused");

    public static final Key<Integer> RETAINED_MAX_MESSAGES =
            KEYS.clusterWide(
                    "mqtt.retained.maxMessages",
                    Types.integer(0, 1_000_000_000),
                    "1000000",
                    "Most retained messages; further topics are refused, kept ones may change");

    public static final Key<Long> RETAINED_MAX_BYTES =
            KEYS.clusterWide(
                    "mqtt.retained.maxBytes",
                    Units.bytes("0", "1024TiB"),
                    "1GiB",
                    "Most bytes of retained messages, on disk");

    private MqttKeys() {}
}
