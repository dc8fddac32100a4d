package io.carillon.peers.session;

import io.carillon.cluster.NodeId;
import io.carillon.session.SessionCommand;
import io.carillon.shard.api.Attached;
import org.jspecify.annotations.Nullable;

/**
 * The way from a connection to the leader of its shard, and back, until one of them is replaced. On
 * its lane. What is not taken is lost, and with it the link: another one is needed.
 */
sealed interface LeaderLink permits LocalLeaderLink, RemoteLeaderLink {
    NodeId leader();

    /** Asks to be let in; false if that is not taken. */
    boolean attach();

    /** Announces a connection that was let in before; false if that is not taken. */
    boolean reattach();

    /**
     * Passes a command on; false if it is not taken. The leader answers a detach once it is
     * durable.
     */
    boolean send(SessionCommand command);

    /**
     * Nothing comes through any more once this returns.
     *
     * @return the answer by which the connection was let in through this link, if it was
     */
    @Nullable Attached end();
}
