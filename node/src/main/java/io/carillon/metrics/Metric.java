package io.carillon.metrics;

import static io.carillon.metrics.Metric.Kind.COUNTER;
import static io.carillon.metrics.Metric.Kind.GAUGE;

import java.util.List;
import java.util.stream.Stream;

/** The numbers of a node, by the name under which they are shown. */
public enum Metric {
    CONNECTIONS(GAUGE, "connections", "Open connections, with or without a client let in"),
    CONNECTIONS_OPENED(COUNTER, "connections.opened", "Connections accepted by listeners"),
    CONNECTIONS_OVER_LIMIT(COUNTER, "connections.over.limit", "Connections refused: too many"),
    CONNECTIONS_OVER_RATE(
            COUNTER,
            "connections.over.rate",
            "Connections closed at once: too many a second from one address"),
    ACCEPT_FAILURES(COUNTER, "accept.failures", "Times the system refused to accept a connection"),
    TLS_FAILURES(COUNTER, "tls.failures", "TLS handshakes that failed"),
    WEBSOCKET_REFUSALS(COUNTER, "websocket.refusals", "HTTP requests that opened no WebSocket"),
    PROXY_REFUSALS(
            COUNTER, "proxy.refusals", "Connections without the PROXY header of a trusted proxy"),

    ADMIN_UNKNOWN(
            COUNTER,
            "admin.refused",
            "cause",
            "not-authenticated",
            "Calls of the admin API that were refused"),
    ADMIN_NOT_ALLOWED(
            COUNTER,
            "admin.refused",
            "cause",
            "not-allowed",
            "Calls of the admin API that were refused"),

    READY(GAUGE, "ready", "1 while /health/ready says so; else that says why not"),
    CERTIFICATE_EXPIRY(
            GAUGE,
            "certificate.expiry.timestamp.seconds",
            "Earliest expiry of any certificate or CA that the node uses, in Unix time"),

    CLOCK_AHEAD(
            GAUGE,
            "clock.ahead.seconds",
            "By how much the machine's clock is ahead of the time that deadlines go by, which all"
                    + " nodes have; below 0 if it is behind"),

    OVERLOAD(
            GAUGE,
            "overload",
            "1 while new clients are refused since the node is overloaded, 2 while publishers are"
                    + " not read from either"),
    FLAPPING_BANS(COUNTER, "flapping.bans", "Client ids banned since they connected too often"),

    CLIENTS_CONNECTED(GAUGE, "clients.connected", "Clients that are let in"),
    CONNECTS_ACCEPTED(COUNTER, "connects", "outcome", "accepted", "CONNECTs by outcome"),
    CONNECTS_REFUSED(COUNTER, "connects", "outcome", "refused", "CONNECTs by outcome"),
    CONNECT_TIMEOUTS(COUNTER, "connects", "outcome", "timeout", "CONNECTs by outcome"),
    LOGINS_ACCEPTED(COUNTER, "logins", "outcome", "accepted", "Log-ins with a password by outcome"),
    LOGINS_REMEMBERED(
            COUNTER, "logins", "outcome", "remembered", "Log-ins with a password by outcome"),
    LOGINS_REFUSED(COUNTER, "logins", "outcome", "refused", "Log-ins with a password by outcome"),
    LOGINS_HELD_OFF(COUNTER, "logins", "outcome", "held-off", "Log-ins with a password by outcome"),
    LOGINS_BUSY(COUNTER, "logins", "outcome", "busy", "Log-ins with a password by outcome"),
    TAKEOVERS(COUNTER, "disconnects", "cause", "taken-over", "Clients disconnected by the broker"),
    KEEP_ALIVE_TIMEOUTS(
            COUNTER, "disconnects", "cause", "keep-alive", "Clients disconnected by the broker"),
    PROOFS_EXPIRED(
            COUNTER, "disconnects", "cause", "proof-expired", "Clients disconnected by the broker"),
    PROTOCOL_ERRORS(
            COUNTER,
            "disconnects",
            "cause",
            "protocol-error",
            "Clients disconnected by the broker"),
    UNFINISHED_PACKETS(
            COUNTER,
            "disconnects",
            "cause",
            "unfinished-packet",
            "Clients disconnected by the broker"),
    SLOW_READERS(
            COUNTER, "disconnects", "cause", "slow-reader", "Clients disconnected by the broker"),

    BYTES_RECEIVED(COUNTER, "bytes", "direction", "received", "Bytes of MQTT"),
    BYTES_SENT(COUNTER, "bytes", "direction", "sent", "Bytes of MQTT"),
    PACKETS_RECEIVED("All packets from clients"),
    PACKETS_SENT("All packets to clients"),
    PUBLISHES_RECEIVED("All PUBLISH packets from clients"),
    PUBLISHES_SENT("All PUBLISH packets to clients"),
    PUBLISH_BYTES_RECEIVED(
            COUNTER, "publish.payload.bytes", "direction", "received", "Bytes of payload"),
    PUBLISH_BYTES_SENT(COUNTER, "publish.payload.bytes", "direction", "sent", "Bytes of payload"),
    PUBLISHES_NOT_AUTHORIZED(
            COUNTER, "publishes.refused", "cause", "not-authorized", "PUBLISHes not accepted"),
    PUBLISHES_POISON_TOPIC(
            COUNTER, "publishes.refused", "cause", "poison-topic", "PUBLISHes not accepted"),
    PUBLISHES_REFUSED(
            COUNTER, "publishes.refused", "cause", "not-stored", "PUBLISHes not accepted"),
    PUBLISHES_DUPLICATE(COUNTER, "publishes.duplicate", "Messages that a shard already had"),
    PUBLISHERS_PAUSED(
            COUNTER, "publishers.paused", "Times reading from a publisher stopped for a while"),
    PUBLISHERS_THROTTLED(
            COUNTER,
            "publishers.throttled",
            "Times it stopped since mqtt.publishRate was exceeded"),
    SUBSCRIPTIONS_NOT_AUTHORIZED(
            COUNTER, "subscriptions.refused", "cause", "not-authorized", "Refused subscriptions"),
    SUBSCRIPTIONS_NOT_SUPPORTED(
            COUNTER, "subscriptions.refused", "cause", "not-supported", "Refused subscriptions"),
    SUBSCRIPTIONS_TOO_MANY(
            COUNTER, "subscriptions.refused", "cause", "too-many", "Refused subscriptions"),

    DROPPED_QUEUE_FULL(COUNTER, "dropped", "cause", "queue-full", "Messages not delivered"),
    DROPPED_EXPIRED(COUNTER, "dropped", "cause", "expired", "Messages not delivered"),
    DROPPED_TOO_LARGE(COUNTER, "dropped", "cause", "too-large", "Messages not delivered"),
    DROPPED_SLOW_READER(COUNTER, "dropped", "cause", "slow-reader", "Messages not delivered"),
    DROPPED_POISON_TOPIC(COUNTER, "dropped", "cause", "poison-topic", "Messages not delivered"),
    DROPPED_NOT_ALLOWED(COUNTER, "dropped", "cause", "not-allowed", "Messages not delivered"),
    DROPPED_OFFLINE(COUNTER, "dropped", "cause", "offline-qos0", "Messages not delivered"),
    DROPPED_NO_LEADER(COUNTER, "dropped", "cause", "no-leader-qos0", "Messages not delivered"),

    MQTTSN_CLIENTS(GAUGE, "mqttsn.clients", "Clients of MQTT-SN, those that sleep included"),
    MQTTSN_ASLEEP(GAUGE, "mqttsn.clients.asleep", "Clients of MQTT-SN that sleep"),
    MQTTSN_RECEIVED(
            COUNTER, "mqttsn.datagrams", "direction", "received", "Datagrams of MQTT-SN listeners"),
    MQTTSN_SENT(COUNTER, "mqttsn.datagrams", "direction", "sent", "Datagrams of MQTT-SN listeners"),
    MQTTSN_RESENT(
            COUNTER, "mqttsn.retransmissions", "Packets of MQTT-SN sent again without an answer"),
    MQTTSN_MALFORMED(COUNTER, "mqttsn.refused", "cause", "malformed", "Datagrams received in vain"),
    MQTTSN_STRANGERS(
            COUNTER, "mqttsn.refused", "cause", "not-connected", "Datagrams received in vain"),
    MQTTSN_OVER_RATE(COUNTER, "mqttsn.refused", "cause", "rate", "Datagrams received in vain"),
    MQTTSN_NOT_TAKEN(
            COUNTER, "mqttsn.unsent", "Datagrams that the system did not take in time to send"),
    MQTTSN_DISPLACED(
            COUNTER,
            "mqttsn.topics.displaced",
            "Topic ids that went for others, as a client of MQTT-SN had too many"),
    MQTTSN_DROPPED(
            COUNTER,
            "mqttsn.dropped",
            "Messages that a client of MQTT-SN had no room for or refused"),

    SUBSCRIPTIONS(GAUGE, "subscriptions", "Subscriptions, shared ones included"),
    SUBSCRIPTIONS_SHARED(GAUGE, "subscriptions.shared", "Shared subscriptions"),
    SESSIONS(GAUGE, "sessions", "Durable sessions, their clients connected or not"),
    SESSIONS_CONNECTED(GAUGE, "sessions.connected", "Durable sessions with a client connected"),
    SESSIONS_BYTES(
            GAUGE,
            "sessions.bytes",
            "Bytes of memory that durable sessions take, about, as mqtt.sessions.maxBytes counts"
                    + " them"),
    SESSIONS_REFUSED(
            COUNTER,
            "sessions.refused",
            "New durable sessions refused for mqtt.sessions.maxBytes or maxBytesPerUser"),
    SESSIONS_EXPIRED(COUNTER, "sessions.expired", "Durable sessions ended by their expiry"),
    QUEUED(COUNTER, "queued", "Messages put into queues of durable sessions"),
    QUEUE_MESSAGES(GAUGE, "queue.messages", "Messages that wait in queues of durable sessions"),
    QUEUE_BYTES(GAUGE, "queue.bytes", "Bytes that wait in queues of durable sessions"),
    QUEUE_OLDEST(
            GAUGE,
            "queue.oldest.seconds",
            "How long the oldest of these messages has waited, since this node leads its session"),
    IN_FLIGHT_DURABLE(
            GAUGE,
            "in.flight.messages",
            "session",
            "durable",
            "QoS 1 and 2 messages that clients have not acknowledged"),
    IN_FLIGHT_TRANSIENT(
            GAUGE,
            "in.flight.messages",
            "session",
            "transient",
            "QoS 1 and 2 messages that clients have not acknowledged"),
    WILLS(COUNTER, "wills", "Wills published"),
    RETAINED_MESSAGES(GAUGE, "retained.messages", "Retained messages"),
    RETAINED_BYTES(GAUGE, "retained.bytes", "Bytes of retained messages"),

    LOG_COMMITTED(COUNTER, "log.records", "Records made durable"),
    LOG_SYNCS(COUNTER, "log.syncs", "Times the disk was waited for"),
    LOG_UNCOMMITTED_BYTES(GAUGE, "log.uncommitted.bytes", "Bytes that wait to be durable"),

    STORE_FAILED(GAUGE, "store.failed", "1 once the store takes nothing more; the log says why"),
    STORE_BYTES(GAUGE, "store.bytes", "Bytes that the store's files take, its log included"),
    STORE_TABLE_BYTES(GAUGE, "store.table.bytes", "Bytes of the store's tables"),
    STORE_MEMORY_BYTES(GAUGE, "store.memory.bytes", "Bytes that are in the store's log only"),
    STORE_CACHE_BYTES(GAUGE, "store.cache.bytes", "Bytes of tables that are kept in memory"),
    STORE_KEYS(GAUGE, "store.keys", "Keys in the store, about"),
    STORE_COMPACTIONS(GAUGE, "store.compactions", "Compactions that run now"),
    STORE_COMPACTION_PENDING_BYTES(
            GAUGE, "store.compaction.pending.bytes", "Bytes that compactions have yet to rewrite"),
    STORE_WRITES_SLOWED(GAUGE, "store.writes.slowed", "1 while compactions hold writes back"),
    STORE_WRITES_STOPPED(GAUGE, "store.writes.stopped", "1 while writes wait for compactions"),
    DISK_FREE_BYTES(GAUGE, "disk.free.bytes", "Bytes that are free on the disk of the store"),
    DISK_FREE_MIN_BYTES(
            GAUGE,
            "disk.free.min.bytes",
            "storage.diskFreeMin: with less than that free, what must be stored is refused"),
    DISK_FULL(
            GAUGE,
            "disk.full",
            "1 while messages can't be stored, as this node's disk or that of a node with copies has"
                    + " less free than storage.diskFreeMin"),

    CLUSTER_NODES(GAUGE, "cluster.nodes", "Nodes that are there, this one among them"),
    CLUSTER_NODES_EXPECTED(
            GAUGE, "cluster.nodes.expected", "Nodes that the cluster is taken to have"),
    CLUSTER_MAJORITY(GAUGE, "cluster.majority", "1 while a majority of the nodes is in reach"),
    CLUSTER_READY(GAUGE, "cluster.ready", "1 while this node serves clients"),
    CLUSTER_SLOW(
            GAUGE,
            "cluster.slow",
            "1 while this node is much slower than the others and avoids leading shards"),
    CLUSTER_REFUSALS(
            COUNTER, "cluster.refusals", "Times this node refused another one or was refused"),
    SHARDS_HELD(GAUGE, "shards.held", "Shards of which this node has a replica"),
    SHARDS_LED(GAUGE, "shards.led", "Shards that this node leads"),
    ELECTIONS_WON(COUNTER, "shards.elections.won", "Times this node became a shard's leader"),
    FILLS(COUNTER, "shards.fills", "Times this node began to fill a replica elsewhere"),
    FILL_BYTES(COUNTER, "shards.fill.bytes", "Bytes of state sent to fill replicas elsewhere"),
    DIVERGED(
            COUNTER,
            "shards.diverged",
            "Times a shard's copy here was found to differ from the others"),
    FORWARD_UNANSWERED_BYTES(
            GAUGE, "forward.unanswered.bytes", "Bytes of messages that shards have to answer yet"),
    FORWARD_RESENT(COUNTER, "forward.resent", "Messages given to the next leader of their shard"),
    ROUTES_HERE(GAUGE, "routes", "wanted", "here", "Topic filters that nodes tell each other"),
    ROUTES_ELSEWHERE(
            GAUGE, "routes", "wanted", "elsewhere", "Topic filters that nodes tell each other"),
    ROUTES_BYTES(GAUGE, "routes.bytes", "Bytes of the tables of these filters, without texts"),
    ROUTES_INCOMPLETE(
            GAUGE, "routes.incomplete", "Nodes and shards of which not all filters are known"),
    ROUTE_CHANGES_TOLD(
            COUNTER, "routes.changes", "direction", "sent", "Changes of filters between nodes"),
    ROUTE_CHANGES_HEARD(
            COUNTER, "routes.changes", "direction", "received", "Changes of filters between nodes"),
    ROUTE_REPAIRS(COUNTER, "routes.repairs", "Times filters were compared: some were missing"),
    ROUTE_TIMEOUTS(
            COUNTER, "routes.timeouts", "Times a SUBACK did not wait longer for other nodes"),

    BUFFERS_DIRECT(
            GAUGE, "buffer.bytes", "memory", "direct", "Bytes of network buffers, free ones too"),
    BUFFERS_HEAP(
            GAUGE, "buffer.bytes", "memory", "heap", "Bytes of network buffers, free ones too"),
    BUFFERS_MAX(GAUGE, "buffer.max.bytes", "Bytes that direct buffers may take"),
    MEMORY_HEAP(
            GAUGE, "memory.budget.bytes", "part", "heap", "What each part of the node may take"),
    MEMORY_BUFFERS(
            GAUGE, "memory.budget.bytes", "part", "buffers", "What each part of the node may take"),
    MEMORY_BLOCK_CACHE(
            GAUGE,
            "memory.budget.bytes",
            "part",
            "block-cache",
            "What each part of the node may take"),
    MEMORY_WRITE_BUFFERS(
            GAUGE,
            "memory.budget.bytes",
            "part",
            "write-buffers",
            "What each part of the node may take"),
    MEMORY_OTHER(
            GAUGE, "memory.budget.bytes", "part", "other", "What each part of the node may take"),
    LOOP_PENDING(GAUGE, "loop.pending", "Tasks that wait for loops"),
    LOOP_FAILURES(COUNTER, "loop.failures", "Tasks of loops that threw"),
    LOG_LINES_LOST(COUNTER, "log.lines.lost", "Log lines left out: standard output is too slow");

    /** The kind of a metric. */
    public enum Kind {
        /** Only grows, from 0 at the start of the process. */
        COUNTER,
        /** Goes up and down. */
        GAUGE
    }

    /** All that counts messages which did not reach a subscriber. */
    public static final List<Metric> DROPPED =
            List.of(
                    DROPPED_QUEUE_FULL,
                    DROPPED_EXPIRED,
                    DROPPED_TOO_LARGE,
                    DROPPED_SLOW_READER,
                    DROPPED_NOT_ALLOWED,
                    DROPPED_POISON_TOPIC,
                    DROPPED_OFFLINE,
                    DROPPED_NO_LEADER);

    private final Kind kind;
    private final String shortName;
    private final String label;
    private final String labelValue;
    private final String help;

    /** A sum for {@code $SYS}: Prometheus gets its parts by tables. */
    Metric(String help) {
        this(COUNTER, "", help);
    }

    Metric(Kind kind, String shortName, String help) {
        this(kind, shortName, "", "", help);
    }

    Metric(Kind kind, String shortName, String label, String labelValue, String help) {
        this.kind = kind;
        this.shortName = shortName;
        this.label = label;
        this.labelValue = labelValue;
        this.help = help;
    }

    public Kind kind() {
        return kind;
    }

    /** Whether it is a sum of what is shown in parts. */
    boolean isSum() {
        return shortName.isEmpty();
    }

    /** How Prometheus knows it; not for sums. */
    public Family family() {
        return Family.of(kind, fullName(), label.isEmpty() ? List.of() : List.of(label), help);
    }

    /** All names that have numbers of this enum. */
    public static List<Family> families() {
        return Stream.of(values()).filter(m -> !m.isSum()).map(Metric::family).distinct().toList();
    }

    /** The name with dots, which Prometheus shows with underscores and a counter's suffix. */
    String fullName() {
        return "carillon." + shortName;
    }

    /** The label that tells it from others of the same name, or empty. */
    String label() {
        return label;
    }

    String labelValue() {
        return labelValue;
    }

    String help() {
        return help;
    }
}
