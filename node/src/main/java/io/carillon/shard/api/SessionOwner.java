package io.carillon.shard.api;

import io.carillon.loop.AnyThread;
import io.carillon.session.SessionCommand;
import org.jspecify.annotations.Nullable;

/**
 * The shards as connections use them: who is attached, and the durable sessions. Calls post to the
 * shard of the client id and return at once; answers come through the {@code ClientChannel} of the
 * attach request.
 */
@AnyThread
public interface SessionOwner {
    /**
     * Answered by {@code ClientChannel.attached} or {@code ClientChannel.refused}, unless the shard
     * is gone.
     */
    void attach(AttachRequest request);

    /** Passes a command of an attached connection on; those of an older attachment are dropped. */
    void execute(String clientId, long attachment, SessionCommand command);

    /**
     * The connection has heard of {@code ClientChannel.leaderChanged}; what it tells next is for
     * that one.
     */
    default void leaderChangeSeen(String clientId, long attachment) {}

    /**
     * True if connections outlive the leader of their session: {@code ClientChannel.leaderChanged}
     * comes.
     */
    default boolean leadersChange() {
        return false;
    }

    /** Whether a feature needs each message's user. */
    default boolean recordsPublishers() {
        return false;
    }

    /** True while too much waits to become durable: publishers should pause. */
    boolean congested();

    /** True while too much waits for the leaders of shards, or for other nodes. */
    default boolean peersCongested() {
        return false;
    }

    /** The messages of several clients follow, and may wait to share a sync. */
    default void expectBatch(long number) {}

    /** True while CONNECTs queue up for most shards. */
    default boolean connectsBacklogged() {
        return false;
    }

    /** How long a connection that is accepted now may have waited while this node was paused. */
    default long acceptDelayMillis() {
        return 0;
    }

    ConsumerLag consumerLag();

    /** True while a backlog builds up: publishers whose acknowledgements are slow should pause. */
    default boolean lagging() {
        return false;
    }

    /** The disk that has no room for messages now, for people; null if all have. */
    @Nullable String fullDisk();

    /** False while this node's clients may have been taken over elsewhere without its knowledge. */
    default boolean holdsLease() {
        return true;
    }
}
