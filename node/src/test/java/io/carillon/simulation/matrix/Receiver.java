package io.carillon.simulation.matrix;

import io.carillon.shard.api.QueueKind;
import org.jspecify.annotations.Nullable;

/** The matrix's second axis: what stores the messages. */
enum Receiver {
    CLEAN_SESSION(null, Overflow.SILENT_DROP),
    PERSISTENT_SESSION(QueueKind.CLIENT, Overflow.REPORTED_DROP),
    EVICTED_SESSION(QueueKind.CLIENT, Overflow.REPORTED_DROP),
    EVICTED_BROADCAST(QueueKind.CLIENT, Overflow.SILENT_DROP),
    CONNECTED_BROADCAST(QueueKind.CLIENT, Overflow.SILENT_DROP),
    SHARED_MEMBER(QueueKind.CLIENT, Overflow.REPORTED_DROP),
    CLEAN_SHARED_MEMBER(null, Overflow.SILENT_DROP),
    PROTECTED_SESSION(QueueKind.CLIENT, Overflow.REJECT),
    PROTECTED_BROADCAST(QueueKind.CLIENT, Overflow.REJECT),
    PROTECTED_MEMBER(QueueKind.CLIENT, Overflow.REJECT),
    WORK_QUEUE(QueueKind.WORK_QUEUE, Overflow.REJECT),
    SLOW_SINK(QueueKind.SINK, Overflow.REJECT),
    DROPPING_SINK(QueueKind.SINK, Overflow.SILENT_DROP),
    BRIDGE(QueueKind.BRIDGE, Overflow.REPORTED_DROP),
    RETAINED_STORE(null, Overflow.REJECT),
    STREAM(null, Overflow.NONE);

    /** What a full receiver does with a new message. Every drop is counted. */
    enum Overflow {
        /**
         * The receiver never fills up. Its readers' queues may, and then resume where they were.
         */
        NONE,
        SILENT_DROP,
        REPORTED_DROP,
        REJECT
    }

    final @Nullable QueueKind kind;
    final Overflow overflow;

    Receiver(@Nullable QueueKind kind, Overflow overflow) {
        this.kind = kind;
        this.overflow = overflow;
    }

    Destination open(Fixture fixture) {
        return switch (this) {
            case CLEAN_SESSION,
                    PROTECTED_SESSION,
                    PROTECTED_MEMBER,
                    PERSISTENT_SESSION,
                    EVICTED_SESSION,
                    SHARED_MEMBER,
                    CLEAN_SHARED_MEMBER,
                    BRIDGE ->
                    new SessionDestination(fixture, 1);
            // The fewest sessions for which a message becomes a broadcast.
            case EVICTED_BROADCAST -> new SessionDestination(fixture, 2);
            case CONNECTED_BROADCAST, PROTECTED_BROADCAST -> new SessionDestination(fixture, 5);
            case WORK_QUEUE -> new WorkQueueDestination(fixture);
            case SLOW_SINK, DROPPING_SINK -> new SinkDestination(fixture);
            case RETAINED_STORE -> new RetainedDestination(fixture);
            case STREAM -> new StreamDestination(fixture);
        };
    }

    boolean isClean() {
        return this == CLEAN_SESSION || this == CLEAN_SHARED_MEMBER;
    }

    boolean isProtected() {
        return kind == QueueKind.CLIENT && overflow == Overflow.REJECT;
    }

    boolean isShared() {
        return this == SHARED_MEMBER || this == PROTECTED_MEMBER || this == CLEAN_SHARED_MEMBER;
    }

    boolean isEvicted() {
        return this == EVICTED_SESSION || this == EVICTED_BROADCAST;
    }

    boolean isBroadcast() {
        return this == EVICTED_BROADCAST
                || this == CONNECTED_BROADCAST
                || this == PROTECTED_BROADCAST;
    }

    boolean isConnected() {
        return isClean() || this == BRIDGE || (kind == QueueKind.CLIENT && !isEvicted());
    }
}
