package io.carillon.net.loop;

/** The counters of event loops, beside packets. Each but the last only ever grows. */
public enum NetCount {
    CONNECTIONS_OPENED,
    CONNECTIONS_CLOSED,
    CONNECTS_ACCEPTED,
    /** Clients that were let in and have gone. */
    CLIENTS_GONE,
    CONNECTS_REFUSED,
    CONNECTS_UNAVAILABLE,
    /** No CONNECT came, or its authentication took too long. */
    CONNECT_TIMEOUTS,
    KEEP_ALIVE_TIMEOUTS,
    /** Clients whose proof of who they are ended, such as a token, or was withdrawn. */
    PROOFS_EXPIRED,
    TAKEOVERS,
    /** Packets that cannot be parsed, and such that the protocol forbids. */
    PROTOCOL_ERRORS,
    /** Clients sent away since packets that were not whole took too much memory. */
    UNFINISHED_PACKETS,
    /** Packets that the server failed to handle: a fault of its own. */
    FAILURES,
    BYTES_RECEIVED,
    BYTES_SENT,
    /** PUBLISHes of clients that may not publish there. */
    PUBLISHES_NOT_AUTHORIZED,
    /** Temporary rejections that only the application can retry, if its library reports them. */
    REJECTIONS_BY_REASON_CODE,
    SUBSCRIPTIONS_NOT_AUTHORIZED,
    /** Of a filter that is none, has too many levels, or is of a kind that is switched off. */
    SUBSCRIPTIONS_NOT_SUPPORTED,
    /** Of clients whose session ends with the connection, and which have as many as they may. */
    SUBSCRIPTIONS_TOO_MANY,
    AUTO_SUBSCRIPTIONS,
    SHARED_REASSIGNED,
    DELAYS_INVALID,
    DROPPED_QUEUE_FULL,
    DROPPED_EXPIRED,
    DROPPED_TOO_LARGE,
    DROPPED_SLOW_READER,
    /** Of topics that the client may no longer get. */
    DROPPED_NOT_ALLOWED,
    /** Those of them under an ACL that filters at delivery. */
    FILTERED,
    DROPPED_POISON_TOPIC,
    READERS_OVERTAKEN,
    SLOW_READERS_DISCONNECTED,
    /** Times that reading from a publisher stopped because its targets could not follow. */
    PUBLISHERS_PAUSED,
    /** Times that it stopped because its client published more than it may. */
    PUBLISHERS_THROTTLED,
    /** QoS 1 and 2 messages on their way to transient sessions, unacknowledged: as many now. */
    IN_FLIGHT
}
