package io.carillon.simulation.random.history;

/**
 * A lapse in service that clients may notice around a fault, and that heals afterwards. Such a
 * finding is counted, and does not fail the run. Every other finding is a violation.
 */
public enum Degradation {
    /** The healthy nodes served every shard again, but after the failover time limit. */
    LATE_FAILOVER,
    LATE_SERVICE,
    LATE_RESPONSE,
    LATE_DELIVERY,
    LATE_RETAINED_REPLAY,
    LATE_WILL,
    LATE_PRESENCE,
    /** A node froze between encoding a message's remaining expiry interval and sending it. */
    LATE_EXPIRY,
    /** A worker's jobs failed by ackTimeout, but the worker was disconnected only later. */
    LATE_WORKER_TIMEOUT,
    CONNECT_REFUSED,
    DISCONNECTED,
    /** A PUBLISH or SUBSCRIBE got an error. */
    REQUEST_REJECTED,
    QOS0_LOST,
    QOS0_OVERTAKEN,
    /** A subscriber got the same retained update twice in a row. */
    RETAINED_QOS0_REPEATED,
    /** A message was lost whose publisher left without waiting for the acknowledgement. */
    UNACKNOWLEDGED_LOST
}
