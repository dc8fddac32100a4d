package io.carillon.node.cluster.messaging;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.ShardId;
import io.carillon.cluster.interest.PeerStreams;
import io.carillon.cluster.link.PeerLink;
import io.carillon.cluster.link.PeerLinks;
import io.carillon.cluster.link.message.Delivery;
import io.carillon.cluster.replication.raft.group.RaftTransport;
import io.carillon.loop.AnyThread;
import io.carillon.loop.Loop;
import io.carillon.peers.PeerCodec;
import io.carillon.peers.PeerMessage;
import io.carillon.peers.Peers;
import io.carillon.peers.UnreadableMessage;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sends over the links what the parts of this node say to other nodes. On the cluster loop. */
public final class PeerSender implements Peers, PeerStreams, RaftTransport {
    private static final int LOG_HEADER_BYTES = Short.BYTES + Long.BYTES;

    private final NodeId self;
    private final OpenBatches batches = new OpenBatches();

    /** Set once, before anything is sent: the links need to be told who takes what comes. */
    private volatile @Nullable PeerLinks links;

    private @Nullable Loop loop;
    private Predicate<NodeId> leaving = _ -> false;
    private boolean flushComes;

    PeerSender(NodeId self) {
        this.self = self;
    }

    public void attachLinks(PeerLinks opened, Loop clusterLoop) {
        loop = clusterLoop;
        links = opened;
    }

    @Override
    public NodeId self() {
        return self;
    }

    /** Whether it is a member of the cluster now, reached or not. */
    boolean isThere(NodeId node) {
        return link(node) != null;
    }

    /** Who has left and may not know it. */
    public void leaving(Predicate<NodeId> are) {
        leaving = are;
    }

    @Override
    public boolean mayServe(NodeId node) {
        return isThere(node) || leaving.test(node);
    }

    @Override
    public boolean tell(NodeId to, PeerMessage message) {
        return offer(to, Delivery.KEPT, message);
    }

    @Override
    public void tellOnce(NodeId to, PeerMessage message) {
        offer(to, Delivery.LOSSY, message);
    }

    private boolean offer(NodeId to, Delivery delivery, PeerMessage message) {
        return message instanceof PeerMessage.Publishing publishing
                        && batch(to, delivery, publishing)
                || offer(to, delivery, PeerMessageType.TRAFFIC, PeerCodec.encode(message));
    }

    private boolean batch(NodeId to, Delivery delivery, PeerMessage.Publishing publishing) {
        if (batches.add(to, delivery, publishing)) {
            return true;
        }
        PeerLink link = link(to);
        flushAtTurnEnd();
        return link != null && batches.open(link, delivery, publishing);
    }

    @Override
    public CompletableFuture<PeerMessage> ask(NodeId to, PeerMessage question, long timeoutMillis) {
        return askInOrder(to, PeerMessageType.QUESTION, PeerCodec.encode(question), timeoutMillis)
                .thenApply(PeerSender::decode);
    }

    /** Sends a request behind the publications that are batched for the node. */
    CompletableFuture<byte[]> askInOrder(NodeId to, byte kind, byte[] request, long timeoutMillis) {
        batches.close(to);
        return ask(to, kind, request, timeoutMillis);
    }

    /** Asks a node; the answer comes on the cluster loop. */
    @AnyThread
    public CompletableFuture<byte[]> ask(
            NodeId to, byte kind, byte[] question, long timeoutMillis) {
        PeerLink link = link(to);
        return link == null
                ? CompletableFuture.failedFuture(
                        new IllegalStateException("node " + to + " is not there"))
                : link.call(kind, question, timeoutMillis);
    }

    @Override
    public boolean send(NodeId peer, byte[] message) {
        return offer(peer, Delivery.KEPT, PeerMessageType.ROUTES, message);
    }

    /** Tells all nodes that are there. */
    public void tellAll(Delivery delivery, byte kind, byte[] body) {
        others().forEach(node -> offer(node, delivery, kind, body));
    }

    /** The other nodes that are there. */
    public Set<NodeId> others() {
        PeerLinks opened = links;
        return opened == null ? Set.of() : opened.stats().keySet();
    }

    public boolean offer(NodeId to, Delivery delivery, byte kind, byte[] body) {
        PeerLink link = link(to);
        if (link == null) {
            return false;
        }
        batches.close(to);
        boolean taken = link.offer(delivery, kind, body);
        flushAtTurnEnd();
        return taken;
    }

    /** {@inheritDoc} On the loops of the shards. */
    @Override
    @AnyThread
    public void send(NodeId to, ShardId shard, long generation, byte[] frame) {
        PeerLink link = link(to);
        if (link != null) {
            byte[] body =
                    ByteBuffer.allocate(LOG_HEADER_BYTES + frame.length)
                            .putShort((short) shard.number())
                            .putLong(generation)
                            .put(frame)
                            .array();
            link.offer(Delivery.URGENT, PeerMessageType.LOG, body);
        }
    }

    @Override
    @AnyThread
    public void flush() {
        PeerLinks opened = links;
        if (opened != null) {
            opened.flush();
        }
    }

    private @Nullable PeerLink link(NodeId node) {
        PeerLinks opened = links;
        return opened == null ? null : opened.link(node).orElse(null);
    }

    private void flushAtTurnEnd() {
        Loop turns = loop;
        if (!flushComes && turns != null) {
            flushComes = true;
            turns.atTurnEnd(this::turnEnded);
        }
    }

    private void turnEnded() {
        flushComes = false;
        batches.closeAll();
        flush();
    }

    private static PeerMessage decode(byte[] bytes) {
        try {
            return PeerCodec.decode(bytes);
        } catch (UnreadableMessage e) {
            throw new CompletionException(e);
        }
    }
}
