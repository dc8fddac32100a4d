package io.carillon.check.history;

/** A resource that a node holds for its clients. */
public enum Resource {
    CONNECTIONS("open connections", "carillon_connections"),
    CLIENTS("clients that are let in", "carillon_clients_connected"),
    SESSIONS("durable sessions", "carillon_sessions"),
    SUBSCRIPTIONS("subscriptions", "carillon_subscriptions"),
    SHARED("shared subscriptions", "carillon_subscriptions_shared"),
    QUEUED("queued messages", "carillon_queue_messages"),
    QUEUED_BYTES("bytes of queued messages", "carillon_queue_bytes"),
    RETAINED("retained messages", "carillon_retained_messages"),
    RETAINED_BYTES("bytes of retained messages", "carillon_retained_bytes"),
    ROUTES("topic filters that nodes tell each other", "carillon_routes"),
    UNCOMMITTED_BYTES("bytes that wait to be durable", "carillon_log_uncommitted_bytes"),
    UNANSWERED_BYTES("bytes that shards have to answer", "carillon_forward_unanswered_bytes"),

    /**
     * After a collection of all garbage. A node that has worked has loaded classes, filled pools
     * and caches of a fixed size, and knows the last messages it took, so as to take none twice.
     */
    HEAP_BYTES("bytes of heap that live", "", 64L << 20),

    /**
     * Of the data directory. What was deleted goes when its table file is written anew, and the log
     * when as much has come as the write buffers take.
     */
    DISK_BYTES("bytes of disk", "", 192L << 20);

    private final String meaning;
    private final String metric;
    private final long moreMax;

    Resource(String meaning, String metric) {
        this(meaning, metric, 0);
    }

    Resource(String meaning, String metric, long moreMax) {
        this.meaning = meaning;
        this.metric = metric;
        this.moreMax = moreMax;
    }

    public String description() {
        return meaning;
    }

    /** The node's own name of it; empty if it does not tell. */
    public String metric() {
        return metric;
    }

    /** How much more there may be in the end than before all clients came. */
    public long growthMax() {
        return moreMax;
    }
}
