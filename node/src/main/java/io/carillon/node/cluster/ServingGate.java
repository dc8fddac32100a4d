package io.carillon.node.cluster;

import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.peers.publish.PublishDispatcher;
import io.carillon.peers.session.ClusterSessions;
import io.carillon.session.SessionCommand;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.SessionOwner;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of the cluster while this node may serve: with a majority in reach, and not drained.
 * Else nobody is let in.
 */
@AnyThread
final class ServingGate implements SessionOwner {
    private final ClusterSessions sessions;
    private final PublishDispatcher dispatcher;
    private volatile @Nullable Obstacle obstacle =
            new Obstacle(ReasonCode.SERVER_UNAVAILABLE, "this node has not joined its cluster yet");

    /** The reason why nobody is let in, for clients and for people. */
    record Obstacle(ReasonCode reason, String cause) {}

    ServingGate(ClusterSessions sessions, PublishDispatcher dispatcher) {
        this.sessions = sessions;
        this.dispatcher = dispatcher;
    }

    /** Why nobody is let in; null lets them in. */
    void obstacle(@Nullable Obstacle found) {
        obstacle = found;
    }

    /** True if it is known which clients were let in elsewhere; to be called now and then. */
    boolean isSettled() {
        return sessions.isSettled();
    }

    @Override
    public void attach(AttachRequest request) {
        Obstacle found = obstacle;
        if (found == null) {
            sessions.attach(request);
        } else {
            request.channel().refused(found.reason(), found.cause());
        }
    }

    @Override
    public void execute(String clientId, long attachment, SessionCommand command) {
        sessions.execute(clientId, attachment, command);
    }

    @Override
    public void leaderChangeSeen(String clientId, long attachment) {
        sessions.leaderChangeSeen(clientId, attachment);
    }

    @Override
    public boolean leadersChange() {
        return sessions.leadersChange();
    }

    @Override
    public boolean congested() {
        return sessions.congested() || dispatcher.congested();
    }

    @Override
    public boolean hasSinks() {
        return sessions.hasSinks();
    }

    @Override
    public @Nullable String fullDisk() {
        return sessions.fullDisk();
    }
}
