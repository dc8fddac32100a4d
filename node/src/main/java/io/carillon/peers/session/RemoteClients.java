package io.carillon.peers.session;

import static io.carillon.session.PublishOutcome.NotLeader.NOT_LEADER;

import io.carillon.cluster.NodeId;
import io.carillon.loop.Loop;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.peers.NotSentPackets;
import io.carillon.peers.Peers;
import io.carillon.peers.SessionMessage;
import io.carillon.peers.SessionMessage.Attach;
import io.carillon.peers.SessionMessage.Command;
import io.carillon.peers.SessionMessage.Detached;
import io.carillon.peers.SessionMessage.Reattach;
import io.carillon.peers.SessionMessage.Refused;
import io.carillon.session.NotSent;
import io.carillon.session.PublishOutcome;
import io.carillon.session.SessionCommand;
import io.carillon.session.SessionCommand.Detach;
import io.carillon.session.SessionCommand.Flow;
import io.carillon.session.SessionCommand.Packets;
import io.carillon.session.SubscribeCommand;
import io.carillon.shard.Shards;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.Attached;
import io.carillon.shard.api.ReattachRequest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The connections of other nodes to shards of this one. On its lane (a loop for traffic between
 * nodes). Bounded by the connections of those nodes.
 */
final class RemoteClients {
    private static final long RETRY_MILLIS = 200;
    private static final long DETACH_MILLIS_MAX = 60_000;

    /** The lost connections that one task examines. */
    static final int SLICE_LOST = 512;

    private final Peers peers;
    private final Shards shards;
    private final Loop loop;

    private final Redirects redirects;
    private final Map<NodeId, Map<Long, RemoteClientChannel>> byNode = new HashMap<>();

    /** Channels for which a send has failed, and whose node has not been told so yet. */
    private final Set<RemoteClientChannel> broken = new LinkedHashSet<>();

    /** By node, the shards to which it has announced all its connections since it was lost. */
    private final Map<NodeId, BitSet> announced = new HashMap<>();

    /** Connections that their node may still announce again after a lost link. */
    private final Set<AttachmentKey> unconfirmed = new HashSet<>();

    /** Their channels by node and shard, so that an audit examines only those of its own shard. */
    private final Map<NodeId, Map<Integer, List<RemoteClientChannel>>> doubted = new HashMap<>();

    private final List<Departure> departures = new ArrayList<>();

    private boolean retrying;

    /** A node whose lost connections are being ended, and those of them that need no end. */
    private static final class Departure {
        final NodeId node;
        final LongPredicate rejoined;
        final Set<AttachmentKey> settled = new HashSet<>();

        Departure(NodeId node, LongPredicate rejoined) {
            this.node = node;
            this.rejoined = rejoined;
        }
    }

    RemoteClients(Peers peers, Shards shards, Loop loop, LongSupplier numbers) {

        this.peers = peers;
        this.shards = shards;
        this.loop = loop;

        this.redirects =
                new Redirects(
                        peers,
                        numbers,
                        node -> broken.stream().anyMatch(each -> each.node().equals(node)));
    }

    Redirects redirects() {
        return redirects;
    }

    // Messages from connections' nodes.

    void received(NodeId from, SessionMessage.ToLeader message) {
        switch (message) {
            case Attach attach -> attach(from, attach);
            case Reattach reattach -> reattach(from, reattach);
            case SessionMessage.PacketLimit(long number, int bytesMax) -> {
                RemoteClientChannel channel = find(from, number);
                if (channel != null) {
                    channel.packetBytesMax = bytesMax;
                }
            }
            case SessionMessage.Probed(long number, var liveness) -> {
                RemoteClientChannel channel = find(from, number);
                if (channel != null && channel.onProbed != null) {
                    channel.onProbed.accept(liveness);
                    channel.onProbed = null;
                }
            }
            case Command(long number, SessionCommand command) -> {
                RemoteClientChannel channel = known(from, number);
                if (channel != null) {
                    execute(channel, command);
                }
            }
        }
    }

    private void execute(RemoteClientChannel channel, SessionCommand command) {
        switch (command) {
            case Flow(boolean congested) -> channel.congested(congested);
            case Detach _ ->
                    shards.execute(
                            channel.clientId(),
                            channel.attachment,
                            command,
                            outcome -> loop.offer(() -> detached(channel, outcome)));
            case Packets batch ->
                    NotSentPackets.decode(batch)
                            .forEach(
                                    each ->
                                            shards.execute(
                                                    channel.clientId(), channel.attachment, each));
            case SubscribeCommand _,
                    NotSent _,
                    SessionCommand.Recheck _,
                    SessionCommand.Window _,
                    SessionCommand.Renew _ ->
                    shards.execute(channel.clientId(), channel.attachment, command);
        }
    }

    private void attach(NodeId from, Attach attach) {
        RemoteClientChannel channel =
                add(from, attach.connection(), attach.clientId(), attach.caller());
        shards.attach(
                new AttachRequest(
                        attach.clientId(),
                        attach.principal(),
                        attach.cleanStart(),
                        attach.sessionExpirySeconds(),
                        attach.receiveMaximum(),
                        attach.will(),
                        channel,
                        attach.caller(),
                        attach.address()));
    }

    private void reattach(NodeId from, Reattach reattach) {
        RemoteClientChannel channel =
                add(from, reattach.connection(), reattach.clientId(), reattach.connection());
        channel.attachment = reattach.attachment();

        unconfirmed.remove(AttachmentKey.of(channel));
        for (Departure departure : departures) {
            if (departure.node.equals(from)) {
                departure.settled.add(AttachmentKey.of(channel));
            }
        }
        shards.reattach(
                new ReattachRequest(
                        reattach.clientId(),
                        reattach.principal(),
                        reattach.attachment(),
                        reattach.durable(),
                        reattach.stored(),
                        reattach.receiveMaximum(),
                        channel,
                        reattach.address()));
    }

    private RemoteClientChannel add(NodeId from, long number, String clientId, long caller) {
        RemoteClientChannel channel =
                new RemoteClientChannel(this, loop, shards, from, number, clientId, caller);
        byNode.computeIfAbsent(from, _ -> new HashMap<>()).put(number, channel);
        return channel;
    }

    private @Nullable RemoteClientChannel find(NodeId node, long number) {
        return byNode.getOrDefault(node, Map.of()).get(number);
    }

    /**
     * Returns the sender's channel. If it is unknown, tells its node to announce the connection
     * again.
     */
    private @Nullable RemoteClientChannel known(NodeId from, long number) {
        RemoteClientChannel channel = find(from, number);
        if (channel == null) {
            peers.send(from, unknown(number));
        }
        return channel;
    }

    private static Refused unknown(long number) {
        return new Refused(
                number,
                ReasonCode.USE_ANOTHER_SERVER,
                "the session's shard leader has no record of this connection; reconnect");
    }

    /** Removes and returns the channels of an unreachable node. Nothing more is sent to them. */
    Collection<RemoteClientChannel> lost(NodeId node) {
        announced.remove(node);
        doubted.remove(node);
        redirects.forget(node);
        Map<Long, RemoteClientChannel> lost = byNode.remove(node);
        if (lost == null) {
            return List.of();
        }
        lost.values().forEach(channel -> channel.gone = true);
        broken.removeIf(channel -> channel.node().equals(node));
        return lost.values();
    }

    /**
     * Treats lost connections as closed without a DISCONNECT, except those that were announced
     * again.
     */
    void gone(NodeId node, Collection<RemoteClientChannel> lost, LongPredicate rejoined) {
        Departure departure = new Departure(node, rejoined);
        byNode.getOrDefault(node, Map.of())
                .values()
                .forEach(each -> departure.settled.add(AttachmentKey.of(each)));
        departures.add(departure);
        endLost(departure, lost.iterator(), new ArrayList<>());
    }

    /**
     * Ends the lost connections that were not announced again. For a node that has rejoined it
     * waits for all announcements, because that node may have kept its lease and still serve them.
     * Works in slices, because this loop also carries the heartbeats of Raft and the lease.
     */
    private void endLost(
            Departure departure,
            Iterator<RemoteClientChannel> lost,
            List<RemoteClientChannel> waiting) {
        for (int i = 0; i < SLICE_LOST && lost.hasNext(); i++) {
            RemoteClientChannel channel = lost.next();
            AttachmentKey key = AttachmentKey.of(channel);
            if (channel.attachment == 0 || departure.settled.contains(key)) {
                continue;
            }
            int shard = shards.number(channel.clientId());
            BitSet complete = announced.get(channel.node());
            if (departure.rejoined.test(channel.number())
                    && (complete == null || !complete.get(shard))) {
                if (shards.isServing(shard)) {
                    waiting.add(channel);
                } else { // the node announces its connections to the next leader instead
                    unconfirmed.remove(key);
                }
            } else {
                departure.settled.add(key);
                unconfirmed.remove(key);
                shards.vanished(key.clientId(), key.attachment());
            }
        }
        if (lost.hasNext()) {
            loop.executeYielding(() -> endLost(departure, lost, waiting));
        } else if (!waiting.isEmpty()) {
            loop.schedule(
                    RETRY_MILLIS, () -> endLost(departure, waiting.iterator(), new ArrayList<>()));
        } else {
            departures.remove(departure);
        }
    }

    /**
     * Marks a node's connections unconfirmed: it dropped responses, and may have given up a
     * CONNECT.
     */
    void doubt(NodeId node) {
        Map<Integer, List<RemoteClientChannel>> byShard = new HashMap<>();
        for (RemoteClientChannel channel : byNode.getOrDefault(node, Map.of()).values()) {
            if (channel.attachment != 0) {
                unconfirmed.add(AttachmentKey.of(channel));
                byShard.computeIfAbsent(shards.number(channel.clientId()), _ -> new ArrayList<>())
                        .add(channel);
            }
        }
        doubted.put(node, byShard);
    }

    /** Ends the doubted connections that the node has left out. Audits repeat this every second. */
    void announcedAll(NodeId node, int shard) {
        announced.computeIfAbsent(node, _ -> new BitSet()).set(shard);
        Map<Integer, List<RemoteClientChannel>> byShard = doubted.get(node);
        List<RemoteClientChannel> channels = byShard == null ? null : byShard.remove(shard);
        if (channels == null) {
            return;
        }
        for (RemoteClientChannel channel : channels) {
            AttachmentKey key = AttachmentKey.of(channel);
            if (channel.equals(find(node, channel.number())) && unconfirmed.contains(key)) {
                remove(channel);
                shards.vanished(key.clientId(), key.attachment());
            }
        }
    }

    // Calls from shards; see RemoteClientChannel.

    void attached(RemoteClientChannel channel, Attached answer) {
        long attachment = answer.attachment();
        channel.attachment = attachment;
        if (channel.gone) {
            // The client never got its CONNACK, so its will is not published.
            shards.execute(channel.clientId(), attachment, Detach.unanswered(-1));
        } else {
            sendOrBreak(
                    channel,
                    new SessionMessage.Attached(
                            channel.number(),
                            attachment,
                            answer.sessionPresent(),
                            answer.durable(),
                            answer.subscriptions()));
        }
    }

    private void detached(RemoteClientChannel channel, PublishOutcome outcome) {
        finish(
                channel,
                outcome == NOT_LEADER ? unknown(channel.number()) : new Detached(channel.number()));
    }

    void close(RemoteClientChannel channel, SessionMessage.Close close) {
        if (channel.attachment == 0) {
            finish(channel, close);
            return;
        }
        sendOrBreak(channel, close);
        if (!channel.gone && channel.removal == null) {
            // Remove it after a timeout, since its detach may go to another leader, or arrive under
            // another number.
            channel.removal =
                    loop.schedule(
                            DETACH_MILLIS_MAX, () -> finish(channel, unknown(channel.number())));
        }
    }

    /** Sends the last message for a connection number, and removes its channel. */
    void finish(RemoteClientChannel channel, SessionMessage.ToConnection answer) {
        if (!channel.gone) {
            if (answer instanceof Refused refused
                    && refused.reason() == ReasonCode.USE_ANOTHER_SERVER) {
                redirects.add(channel.node(), shards.number(channel.clientId()));
            }
            sendOrBreak(channel, answer);
            if (!channel.isBroken()) {
                remove(channel);
            }
        }
    }

    void sendOrBreak(RemoteClientChannel channel, SessionMessage.ToConnection message) {
        if (channel.gone || channel.isBroken() || peers.send(channel.node(), message)) {
            return;
        }
        channel.breakOff();
        broken.add(channel);
        retryLater();
    }

    /**
     * Tells the nodes of broken channels to announce those connections again, as soon as that can
     * be sent.
     */
    private void retry() {
        retrying = false;
        for (RemoteClientChannel channel : List.copyOf(broken)) {
            if (!peers.send(channel.node(), unknown(channel.number()))) {
                retryLater();
                return;
            }
            remove(channel);
        }
    }

    private void retryLater() {
        if (!retrying) {
            retrying = true;
            loop.schedule(RETRY_MILLIS, this::retry);
        }
    }

    private void remove(RemoteClientChannel channel) {
        if (channel.removal != null) {
            channel.removal.cancel();
        }
        channel.gone = true;
        broken.remove(channel);
        unconfirmed.remove(AttachmentKey.of(channel));
        Map<Long, RemoteClientChannel> ofNode = byNode.get(channel.node());
        if (ofNode != null) {
            ofNode.remove(channel.number());
            if (ofNode.isEmpty()) {
                byNode.remove(channel.node());
            }
        }
    }

    int size() {
        return byNode.values().stream().mapToInt(Map::size).sum();
    }
}
