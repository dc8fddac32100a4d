package io.carillon.peers.session;

import io.carillon.cluster.NodeId;
import io.carillon.loop.Loop;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.peers.Peers;
import io.carillon.peers.SessionMessage;
import io.carillon.peers.SessionMessage.Attach;
import io.carillon.peers.SessionMessage.Command;
import io.carillon.peers.SessionMessage.Detached;
import io.carillon.peers.SessionMessage.Reattach;
import io.carillon.peers.SessionMessage.Refused;
import io.carillon.session.SessionCommand;
import io.carillon.session.SessionCommand.Detach;
import io.carillon.session.SessionCommand.Flow;
import io.carillon.session.SessionCommand.Packets;
import io.carillon.session.SubscribeCommand;
import io.carillon.shard.AttachRequest;
import io.carillon.shard.ReattachRequest;
import io.carillon.shard.Shards;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The connections of other nodes to shards of this one. On the cluster loop. Bounded by the
 * connections of those nodes.
 */
final class RemoteClients {
    private static final long RETRY_MILLIS = 200;

    private final Peers peers;
    private final Shards shards;
    private final Loop loop;
    private final Map<NodeId, Map<Long, RemoteClientChannel>> byNode = new HashMap<>();

    /** Those whose node did not take what it was told, and does not know that yet. */
    private final Set<RemoteClientChannel> broken = new LinkedHashSet<>();

    private boolean retrying;

    RemoteClients(Peers peers, Shards shards, Loop loop) {
        this.peers = peers;
        this.shards = shards;
        this.loop = loop;
    }

    // What the node of a connection says.

    void received(NodeId from, SessionMessage.ToLeader message) {
        switch (message) {
            case Attach attach -> attach(from, attach);
            case Reattach reattach -> reattach(from, reattach);
            case Command(long number, SessionCommand command) -> {
                RemoteClientChannel guest = known(from, number);
                if (guest != null) {
                    execute(guest, command);
                }
            }
        }
    }

    private void execute(RemoteClientChannel guest, SessionCommand command) {
        switch (command) {
            case Flow(boolean congested) -> guest.congested(congested);
            case Detach _ ->
                    shards.execute(
                            guest.clientId(),
                            guest.attachment,
                            command,
                            outcome -> loop.execute(() -> detached(guest, outcome)));
            case SubscribeCommand _, Packets _ ->
                    shards.execute(guest.clientId(), guest.attachment, command);
        }
    }

    private void attach(NodeId from, Attach attach) {
        RemoteClientChannel guest = add(from, attach.connection(), attach.clientId());
        shards.attach(
                new AttachRequest(
                        attach.clientId(),
                        attach.principal(),
                        attach.cleanStart(),
                        attach.sessionExpirySeconds(),
                        attach.receiveMaximum(),
                        attach.will(),
                        guest,
                        attach.caller()));
    }

    private void reattach(NodeId from, Reattach reattach) {
        RemoteClientChannel guest = add(from, reattach.connection(), reattach.clientId());
        guest.attachment = reattach.attachment();
        shards.reattach(
                new ReattachRequest(
                        reattach.clientId(),
                        reattach.principal(),
                        reattach.attachment(),
                        reattach.durable(),
                        reattach.stored(),
                        reattach.receiveMaximum(),
                        guest));
    }

    private RemoteClientChannel add(NodeId from, long number, String clientId) {
        RemoteClientChannel guest =
                new RemoteClientChannel(this, loop, shards, from, number, clientId);
        byNode.computeIfAbsent(from, _ -> new HashMap<>()).put(number, guest);
        return guest;
    }

    private @Nullable RemoteClientChannel find(NodeId node, long number) {
        return byNode.getOrDefault(node, Map.of()).get(number);
    }

    /** Who says that; if nobody, its node is told that the connection has to announce itself. */
    private @Nullable RemoteClientChannel known(NodeId from, long number) {
        RemoteClientChannel guest = find(from, number);
        if (guest == null) {
            peers.tell(from, unknown(number));
        }
        return guest;
    }

    private static Refused unknown(long number) {
        return new Refused(
                number, ReasonCode.USE_ANOTHER_SERVER, "the connection is not known to this node");
    }

    /** The node is out of reach: its connections are told nothing more. These are they. */
    Collection<RemoteClientChannel> lost(NodeId node) {
        Map<Long, RemoteClientChannel> lost = byNode.remove(node);
        if (lost == null) {
            return List.of();
        }
        for (RemoteClientChannel guest : lost.values()) {
            guest.gone = true;
            broken.remove(guest);
        }
        return lost.values();
    }

    /** They have gone, without a word, but for those that were announced anew since. */
    void gone(NodeId node, Collection<RemoteClientChannel> lost) {
        Set<Seat> back = new HashSet<>();
        byNode.getOrDefault(node, Map.of()).values().forEach(each -> back.add(Seat.of(each)));
        for (RemoteClientChannel guest : lost) {
            if (guest.attachment != 0 && !back.contains(Seat.of(guest))) {
                shards.execute(guest.clientId(), guest.attachment, new Detach(false, -1));
            }
        }
    }

    /** What a connection is to its shard, whatever number its node gives it. */
    private record Seat(String clientId, long attachment) {
        static Seat of(RemoteClientChannel guest) {
            return new Seat(guest.clientId(), guest.attachment);
        }
    }

    // What shards say; see RemoteOutlet.

    void attached(RemoteClientChannel guest, long attachment, boolean present, boolean durable) {
        guest.attachment = attachment;
        if (guest.gone) {
            // The client never heard of it: its will is not published.
            shards.execute(guest.clientId(), attachment, new Detach(true, -1));
        } else {
            tell(guest, new SessionMessage.Attached(guest.number(), attachment, present, durable));
        }
    }

    private void detached(RemoteClientChannel guest, ReasonCode outcome) {
        over(
                guest,
                outcome == ReasonCode.USE_ANOTHER_SERVER
                        ? unknown(guest.number())
                        : new Detached(guest.number()));
    }

    /** The last that a node hears of a connection under its number. */
    void over(RemoteClientChannel guest, SessionMessage.ToConnection answer) {
        if (!guest.gone) {
            tell(guest, answer);
            if (!guest.isBroken()) {
                remove(guest);
            }
        }
    }

    void tell(RemoteClientChannel guest, SessionMessage.ToConnection message) {
        if (guest.gone || guest.isBroken() || peers.tell(guest.node(), message)) {
            return;
        }
        guest.breakOff();
        broken.add(guest);
        retryLater();
    }

    /** The connections of broken ties announce themselves again, once their node can be told. */
    private void retry() {
        retrying = false;
        for (RemoteClientChannel guest : List.copyOf(broken)) {
            if (!peers.tell(guest.node(), unknown(guest.number()))) {
                retryLater();
                return;
            }
            remove(guest);
        }
    }

    private void retryLater() {
        if (!retrying) {
            retrying = true;
            loop.schedule(RETRY_MILLIS, this::retry);
        }
    }

    private void remove(RemoteClientChannel guest) {
        guest.gone = true;
        broken.remove(guest);
        Map<Long, RemoteClientChannel> ofNode = byNode.get(guest.node());
        if (ofNode != null) {
            ofNode.remove(guest.number());
            if (ofNode.isEmpty()) {
                byNode.remove(guest.node());
            }
        }
    }

    int size() {
        return byNode.values().stream().mapToInt(Map::size).sum();
    }
}
