package io.carillon.peers.session;

import io.carillon.cluster.NodeId;
import io.carillon.loop.AnyThread;
import io.carillon.loop.Loop;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.peers.LaneId;
import io.carillon.peers.Peers;
import io.carillon.peers.SessionMessage;
import io.carillon.peers.SessionMessage.Close;
import io.carillon.peers.SessionMessage.Command;
import io.carillon.peers.SessionMessage.Detached;
import io.carillon.peers.SessionMessage.Refused;
import io.carillon.peers.SessionMessage.ToClient;
import io.carillon.peers.ShardLeaders;
import io.carillon.session.NotSent;
import io.carillon.session.SessionCommand;
import io.carillon.session.SessionCommand.Detach;
import io.carillon.session.SessionCommand.Flow;
import io.carillon.session.SessionCommand.Packets;
import io.carillon.session.SubscribeCommand;
import io.carillon.shard.ConnectAdmission;
import io.carillon.shard.MessageLag;
import io.carillon.shard.Shards;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.Attached;
import io.carillon.shard.api.Liveness;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * This node's connections: forwards their commands to the shards' leaders, and the leaders'
 * messages to them. On its lane (a loop for traffic between nodes).
 */
final class LocalClients implements LocalLeaderLink.Listener {

    private final Peers peers;
    private final Shards shards;
    private final Loop loop;
    private final long connectMillis;
    private final ConnectionIndex connections;
    private final LeaderLinks links;
    private final List<ConnectAdmission<Connection>> admissions = new ArrayList<>();

    /**
     * @param firstNumber the first number for connections and links; so far from that of any node's
     *     other incarnations that no number is used twice
     */
    LocalClients(
            Peers peers,
            ShardLeaders leaders,
            Shards shards,
            Loop loop,
            MessageLag lag,
            long connectMillis,
            long firstNumber,
            LaneId lane) {
        this.peers = peers;
        this.shards = shards;
        this.loop = loop;
        this.connectMillis = connectMillis;
        this.connections = new ConnectionIndex(leaders.count());
        this.links =
                new LeaderLinks(peers, leaders, shards, loop, this, connections, firstNumber, lane);

        for (int shard = 0; shard < leaders.count(); shard++) {

            admissions.add(
                    ConnectAdmission.forOneOf(
                            leaders.count(), loop, lag, connectMillis, this::admit));
        }
    }

    // Calls from connections.

    void attach(AttachRequest request) {
        int shard = shards.number(request.clientId());
        admissions.get(shard).offer(new Connection(request, links.newNumber(), shard));
    }

    @AnyThread
    int countShards(Predicate<ConnectAdmission<?>> state) {
        return ConnectAdmission.count(admissions, state);
    }

    private void admit(Connection connection) {
        connections.add(connection);
        connection.patience = loop.schedule(connectMillis, () -> giveUp(connection));
        links.add(connection);
    }

    private void giveUp(Connection connection) {
        links.unbind(connection);
        if (!connection.isAttached()) {
            links.forget(connection);
            connection
                    .channel()
                    .refused(
                            ReasonCode.SERVER_UNAVAILABLE,
                            "the shard of the client ID has no responding leader; try again later");
        } else {
            links.seek(connection);
        }
    }

    void execute(String clientId, long attachment, SessionCommand command) {
        Connection connection = find(clientId, attachment);
        if (connection == null) {
            return;
        }
        switch (command) {
            case Detach end -> end(connection, end);
            case SessionCommand.Renew renewal -> {
                connection.renewal = renewal;
                links.send(connection, renewal);
            }
            case Flow(boolean congested) -> links.flow(connection, congested);
            case SubscribeCommand _,
                    Packets _,
                    NotSent _,
                    SessionCommand.Recheck _,
                    SessionCommand.Window _ -> {
                // Until it has seen the leader change, the connection will resend these itself.
                if (connection.changesUnanswered == 0) {
                    links.send(connection, command);
                }
            }
        }
    }

    /** The leader publishes the will, which must not overtake the connection's own messages. */
    private void end(Connection connection, Detach end) {
        if (connection.hasWill() && !end.dropWill()) {
            var _ = peers.flush().thenRun(() -> loop.offer(() -> links.end(connection, end)));
        } else {
            links.end(connection, end);
        }
    }

    /**
     * Records that the connection has seen a leader change. Its later commands are meant for the
     * new leader.
     */
    void leaderChangeSeen(String clientId, long attachment) {
        Connection connection = find(clientId, attachment);
        if (connection != null) {
            connection.changesUnanswered--;
        }
    }

    private @Nullable Connection find(String clientId, long attachment) {
        return connections.attached(shards.number(clientId), attachment);
    }

    // Messages from leaders.

    void received(NodeId from, SessionMessage.ToConnection answer) {
        Connection connection = connections.bound(from, answer.connection());
        if (connection == null) {
            receivedTooLate(from, answer);
            return;
        }
        switch (answer) {
            case SessionMessage.Attached(
                            _,
                            long attachment,
                            boolean present,
                            boolean durable,
                            var filters) -> {
                Attached attached = new Attached(attachment, present, durable, filters);
                connections.attached(connection, attached);
                connection.channel().attached(attached);
            }
            case Refused(_, var reason, var cause) -> refused(connection, reason, cause);
            case ToClient(_, var packets) -> {
                connection.channel().send(packets);
                if (connection.channel().congested()) {
                    links.flow(connection, true);
                }
            }
            case SessionMessage.Paused _ -> connection.channel().paused();
            case SessionMessage.Probe(long number) -> probe(connection, from, number);
            case SessionMessage.RelayWill(_, var will) -> shards.publish(will);
            case Detached _ -> links.forget(connection);
            case Close(_, var reason, var cause) -> {
                forgetIfUnanswered(connection);
                connection.channel().close(reason, cause);
            }
        }
    }

    private void probe(Connection connection, NodeId leader, long number) {
        if (!connection.channel().probe(state -> loop.offer(() -> probed(leader, number, state)))) {
            probed(leader, number, new Liveness.Waiting());
        }
    }

    private void probed(NodeId leader, long number, Liveness state) {
        Connection connection = connections.bound(leader, number);
        boolean sent =
                peers.send(
                        leader,
                        new SessionMessage.Probed(
                                number, connection == null ? new Liveness.Gone() : state));
        if (!sent && connection != null) {
            links.lose(connection);
        }
    }

    /**
     * Handles a message for an unknown link. If the leader believes that the connection exists, it
     * is told otherwise.
     */
    private void receivedTooLate(NodeId from, SessionMessage.ToConnection answer) {
        switch (answer) {
            case SessionMessage.Attached(
                            long number,
                            long attachment,
                            var present,
                            var durable,
                            _) -> {
                Attached attached = new Attached(attachment, present, durable);
                peers.send(from, new Command(number, Detach.unanswered(attached.unheardExpiry())));
            }
            case Close close -> {
                // A live connection reports its own end, once it has a new link.
                if (!connections.wasBound(close.connection())) {
                    peers.send(from, new Command(close.connection(), new Detach(false, -1)));
                }
            }
            case SessionMessage.Probe(long number) -> probed(from, number, new Liveness.Gone());
            case Refused _,
                    ToClient _,
                    SessionMessage.Paused _,
                    SessionMessage.RelayWill _,
                    Detached _ -> {}
        }
    }

    @Override
    @AnyThread
    public void attached(LocalLeaderLink leaderLink, Attached attached) {
        loop.execute(
                () -> {
                    Connection connection = leaderLink.connection();
                    if (isCurrent(leaderLink)) {
                        connections.attached(connection, attached);
                    }
                });
    }

    @Override
    @AnyThread
    public void refused(LocalLeaderLink leaderLink, ReasonCode reason, String cause) {
        // The lane stops before the shards do.
        loop.offer(
                () -> {
                    Connection connection = leaderLink.connection();
                    if (isCurrent(leaderLink)) {
                        refused(connection, reason, cause);
                    }
                });
    }

    @Override
    @AnyThread
    public void detached(LocalLeaderLink leaderLink) {
        loop.execute(
                () -> {
                    if (isCurrent(leaderLink)) {
                        links.forget(leaderLink.connection());
                    }
                });
    }

    @Override
    @AnyThread
    public void closed(LocalLeaderLink leaderLink) {
        loop.execute(
                () -> {
                    if (isCurrent(leaderLink)) {
                        forgetIfUnanswered(leaderLink.connection());
                    }
                });
    }

    /**
     * Forgets a closed connection whose attach is unanswered. It will send no detach, and repeating
     * its attach would take over the client's next connection.
     */
    private void forgetIfUnanswered(Connection closed) {
        if (!closed.isAttached()) {
            links.forget(closed);
        }
    }

    private static boolean isCurrent(LocalLeaderLink leaderLink) {
        return leaderLink.equals(leaderLink.connection().link);
    }

    private void refused(Connection connection, ReasonCode reason, String cause) {
        if (reason == ReasonCode.USE_ANOTHER_SERVER) {
            links.lose(connection);
        } else {
            links.forget(connection);
            connection.channel().refused(reason, cause);
        }
    }

    // Leader changes.

    long newNumber() {
        return links.newNumber();
    }

    /**
     * Announces all of a shard's connections to its leader. Returns false if some are left for
     * later.
     */
    boolean announceAll(int shard) {
        return links.announceAll(shard);
    }

    /** The listener is told of each shard whose waiting connections have all been announced. */
    void onAnnounced(IntConsumer listener) {
        links.onAnnounced(listener);
    }

    void leaderChanged(int shard) {
        links.leaderChanged(shard);
    }

    /**
     * Drops the links to that node. Their connections are announced again, to it or to a new
     * leader.
     */
    void left(NodeId node) {
        links.left(node);
    }
}
