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
import io.carillon.shard.Shards;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.Attached;
import io.carillon.shard.api.Liveness;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** The connections of this node: what they say, and what leaders say to them. On its lane. */
final class LocalClients implements LocalLeaderLink.Listener {
    /** Unanswered CONNECTs of this node, divided among the shards. */
    private static final int CONNECTS_IN_FLIGHT = 256;

    private final Peers peers;
    private final Shards shards;
    private final Loop loop;
    private final long connectMillis;
    private final Connections connections;
    private final LeaderLinks links;
    private final List<ConnectAdmission> admissions = new ArrayList<>();

    /**
     * @param firstNumber from where on connections and links are numbered; so far from that of any
     *     other start of a node that no number is given twice
     */
    LocalClients(
            Peers peers,
            ShardLeaders leaders,
            Shards shards,
            Loop loop,
            FailoverPriority priority,
            BooleanSupplier lagging,
            long connectMillis,
            long firstNumber,
            LaneId lane) {
        this.peers = peers;
        this.shards = shards;
        this.loop = loop;
        this.connectMillis = connectMillis;
        this.connections = new Connections(leaders.count());
        this.links =
                new LeaderLinks(peers, leaders, shards, loop, this, connections, firstNumber, lane);
        int window = Math.max(ConnectAdmission.WINDOW_MIN, CONNECTS_IN_FLIGHT / leaders.count());
        for (int shard = 0; shard < leaders.count(); shard++) {
            int number = shard;
            // A rejected client queues again, so it waits as long as it can still get its CONNACK.
            admissions.add(
                    new ConnectAdmission(
                            loop,
                            task -> priority.runAfterFailover(number, task),
                            lagging,
                            window,
                            connectMillis * 9 / 10,
                            this::admit));
        }
    }

    // What connections say.

    void attach(AttachRequest request) {
        int shard = shards.number(request.clientId());
        admissions.get(shard).offer(new Connection(request, links.newNumber(), shard));
    }

    @AnyThread
    long backloggedShards() {
        return admissions.stream().filter(ConnectAdmission::isBacklogged).count();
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
                // What an earlier leader was sent, the connection sends again by itself.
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

    /** What follows is from a connection that knows of its leader. */
    void leaderChangeSeen(String clientId, long attachment) {
        Connection connection = find(clientId, attachment);
        if (connection != null) {
            connection.changesUnanswered--;
        }
    }

    private @Nullable Connection find(String clientId, long attachment) {
        return connections.attached(shards.number(clientId), attachment);
    }

    // What leaders say.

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
                peers.tell(
                        leader,
                        new SessionMessage.Probed(
                                number, connection == null ? new Liveness.Gone() : state));
        if (!sent && connection != null) {
            links.lose(connection);
        }
    }

    /** Nobody is here for whom that could be: the leader is told, if it thinks otherwise. */
    private void receivedTooLate(NodeId from, SessionMessage.ToConnection answer) {
        switch (answer) {
            case SessionMessage.Attached(
                            long number,
                            long attachment,
                            var present,
                            var durable,
                            _) -> {
                Attached attached = new Attached(attachment, present, durable);
                peers.tell(from, new Command(number, Detach.unanswered(attached.unheardExpiry())));
            }
            case Close close -> {
                // Or it says itself how it ended, once it knows whom to tell.
                if (!connections.wasBound(close.connection())) {
                    peers.tell(from, new Command(close.connection(), new Detach(false, -1)));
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

    /** It will send no detach, and repeating its attach would take over its successor. */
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

    // Who leads.

    /** A number that nothing else of this node has, nor of another start of it. */
    long newNumber() {
        return links.newNumber();
    }

    /** Has told the leader of the shard of all who are in; false if it does not take that now. */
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

    /** What that node led has to be found elsewhere, or has to hear of all connections again. */
    void left(NodeId node) {
        links.left(node);
    }
}
