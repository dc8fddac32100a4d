package io.carillon.metadata;

/**
 * A format or behaviour that older releases don't support, and the feature level that enables it.
 *
 * <p>Standalone nodes need the gate too for anything that they store, because they can be rolled
 * back until they are finalized. The level of a released capability never changes.
 */
public enum Capability {
    METADATA_STORE(FeatureLevel.V2),
    DELAYED_MESSAGES(FeatureLevel.V2),
    PRESENCE_EVENTS(FeatureLevel.V2),
    RETAINED_LOCATOR(FeatureLevel.V2),
    SESSION_EVICTION(FeatureLevel.V2),
    SINK_STATE_IN_METADATA(FeatureLevel.V2),

    COMPLETE_SHARED_SELECTION(FeatureLevel.V3),
    SUBSCRIBE_IF_ABSENT(FeatureLevel.V3),
    DEAD_LETTER_REASONS(FeatureLevel.V3),
    GROWING_WINDOW(FeatureLevel.V3),
    DISK_BUDGET(FeatureLevel.V3),
    /** Eviction despite a pending will, many filters or a per-user limit. */
    EXTENDED_EVICTION(FeatureLevel.V3),
    IDENTITY_RENEWAL(FeatureLevel.V3),
    /** Members of other Hazelcast clusters, required TLS for Hazelcast, and compact pages. */
    LINKED_MEMBERSHIP(FeatureLevel.V3),
    OWNER_LABELS(FeatureLevel.V3),
    PEER_CLOCKS(FeatureLevel.V3),
    PINNED_BROADCASTS(FeatureLevel.V3),
    RECORDED_REJECTIONS(FeatureLevel.V3),
    REVOCATION(FeatureLevel.V3),
    /** Copies of a message for several shards count once towards a publisher's backpressure. */
    SHARED_COPY_ACCOUNTING(FeatureLevel.V3),
    /** No node relies on a lease for the whole failure timeout. */
    SHORT_LEASE(FeatureLevel.V3),
    STORED_BRIDGE_PREFIX(FeatureLevel.V3),
    STORED_EXPIRY_MARKS(FeatureLevel.V3),
    STORED_JOB_FAILURES(FeatureLevel.V3),
    STORED_RETAINED_REPLAY(FeatureLevel.V3),
    STREAMS(FeatureLevel.V3),
    TOKEN_INVALIDATION(FeatureLevel.V3),
    TOKEN_ISSUER_ALIASES(FeatureLevel.V3),
    UNDO(FeatureLevel.V3),
    UNKNOWN_SALT_POSITION(FeatureLevel.V3),
    WITHHELD_MESSAGES(FeatureLevel.V3),
    WORK_QUEUE_POLICIES(FeatureLevel.V3),

    /** Older leaders would not count what the queue of a bridge has borrowed. */
    BRIDGE_DISK_BUDGET(FeatureLevel.V4),
    /** Messages between nodes carry the attempt of a publisher that resends. */
    PUBLISH_ATTEMPTS(FeatureLevel.V4),
    /** Older releases would withhold a Sparkplug certificate that has an author. */
    SPARKPLUG_AUTHORS(FeatureLevel.V4),
    /**
     * Streams that reject when full, and the stored gap of a stream that the disk budget has
     * trimmed.
     */
    STREAM_RESERVATIONS(FeatureLevel.V4),

    /**
     * Streams as sources of sinks and work queues, their partition keys, and readers' positions,
     * prefixes, exact gaps and lag.
     */
    STREAM_CONSUMERS(FeatureLevel.V4),
    /** A leader asks a connection's node whether the client still waits for its CONNACK. */
    CONNECT_PROBES(FeatureLevel.V4),
    /** Older releases would accept a revoked certificate. */
    CLIENT_CERTIFICATES(FeatureLevel.V4),
    /** Leaders report the load of their shards, and are balanced by it. */
    SHARD_LOADS(FeatureLevel.V4),
    SHARED_TICKET_KEYS(FeatureLevel.V4),
    /**
     * Older releases would ignore definitions and tokens that use this or the next two
     * capabilities.
     */
    FILTER_LISTS(FeatureLevel.V4),
    HTTP_SINK_FORMATS(FeatureLevel.V4),
    REPLAY_TOKENS(FeatureLevel.V4),
    /** One route stands for all filters that differ only in their client's ID. */
    ROUTE_TEMPLATES(FeatureLevel.V4),
    /** A SUBACK can wait for another node's retained messages by a request. */
    RETAINED_FLUSH(FeatureLevel.V4),
    /** Subscriptions store what their client could read, and shared routes announce it. */
    READ_SCOPES(FeatureLevel.V4),
    /** Streams that begin in any shard, and work queues and sinks that gain partitions. */
    SPREAD_PARTITIONS(FeatureLevel.V4),

    /** Older releases would take a stream with added partitions for another one. */
    STREAM_GROWTH(FeatureLevel.V4),

    /** Stored users have attributes. Older releases would take a rule's placeholder literally. */
    CLIENT_ATTRIBUTES(FeatureLevel.V4),

    /** The nodes that count for the quorum are stored. Older releases would not update the row. */
    STORED_ROSTER(FeatureLevel.V5),
    /** Suspended wills have rows, which older releases would publish. Stalled ones are relayed. */
    ORDERED_WILLS(FeatureLevel.V5),
    /** A publication carries its packet identifier, by which a shard repeats a lost rejection. */
    TRANSMISSIONS(FeatureLevel.V5),

    /** A QoS 0 message between nodes names the leadership that it is for. */
    QOS0_EPOCHS(FeatureLevel.V5),
    /** Older releases would deliver a correction of a retained topic as a message. */
    RETAINED_CORRECTIONS(FeatureLevel.V5),
    /** Older releases cannot read a stored {@code $pbkdf2-} hash. */
    PHC_PBKDF2_HASHES(FeatureLevel.V5),
    /** What sinks and work queues read from a stream is queued with its offset. */
    STREAM_ORIGINS(FeatureLevel.V5),
    /** Added partitions of a work queue wait key by key, and jobs without a key are spread. */
    KEYED_PARTITIONS(FeatureLevel.V5),

    /** Older releases would ignore a stored bridge with publishRate, fetchRetained or tls.alpn. */
    CLOUD_BRIDGE_KEYS(FeatureLevel.V6),

    /**
     * Older releases would let any client use a tenant's client ID, and ignore a work queue's
     * group.
     */
    TENANTS(FeatureLevel.V6),
    /** Sinks filter, compute and publish. Older releases know neither the keys nor the outboxes. */
    RULES(FeatureLevel.V6),
    /** Older releases would ignore the limits of clients, users, groups and tenants. */
    STORED_LIMITS(FeatureLevel.V6),

    /** An older leader would route a retransmitted QoS 2 message under another source. */
    PUBLISH_SERIES(FeatureLevel.V7),
    /**
     * A queue's progress row has its consumer's last activity, which older releases would misread.
     */
    CONSUMER_ACTIVITY(FeatureLevel.V7),
    ;

    private final int level;

    Capability(int level) {
        this.level = level;
    }

    public int level() {
        return level;
    }
}
