package io.carillon.node.cluster;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.ShardId;
import io.carillon.cluster.link.message.Message;
import io.carillon.cluster.messaging.PeerMessageDispatcher;
import io.carillon.cluster.messaging.PeerMessageType;
import io.carillon.cluster.protocol.BrokenLinks;
import io.carillon.cluster.replication.raft.RaftLog;
import io.carillon.loop.Loop;
import io.carillon.peers.PeerCodec;
import io.carillon.peers.PeerMessage;
import io.carillon.peers.SessionMessage;
import io.carillon.peers.UnreadableMessage;
import io.carillon.peers.publish.PeerPublishReceiver;
import io.carillon.peers.publish.PublishDispatcher;
import io.carillon.peers.retained.RetainedAnswers;
import io.carillon.peers.session.ClusterSessions;
import io.carillon.session.PublishOutcome;
import io.carillon.session.PublishOutcome.Reason;
import java.nio.ByteBuffer;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads what other nodes' shards, publishers and connections send, and gives it to the part that it
 * is for. On the cluster loop.
 */
record PeerTrafficHandler(
        RaftLog<?> log,
        PublishDispatcher dispatcher,
        PeerPublishReceiver receiver,
        ClusterSessions sessions,
        RetainedAnswers retained) {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node.cluster");

    void register(Loop loop, PeerMessageDispatcher peerMessageDispatcher) {
        peerMessageDispatcher.on(PeerMessageType.LOG, this::frame);
        BrokenLinks.watch(loop, peerMessageDispatcher, log::unreachable);
        log.keepAliveFrom(loop);
        peerMessageDispatcher.onMember(PeerMessageType.TRAFFIC, this::traffic);
        peerMessageDispatcher.onQuestion(PeerMessageType.QUESTION, (_, asked) -> question(asked));
        peerMessageDispatcher.onTooLarge(
                PeerMessageType.LOG, (_, body) -> log.tooLarge(shard(body)));
        peerMessageDispatcher.onTooLarge(PeerMessageType.TRAFFIC, this::refuse);
    }

    private void frame(NodeId from, ByteBuffer body) {
        log.received(from, shard(body), body.getLong(), PeerMessageDispatcher.copy(body));
    }

    private static ShardId shard(ByteBuffer body) {
        return new ShardId(Short.toUnsignedInt(body.getShort()));
    }

    private void traffic(NodeId from, ByteBuffer body) {
        try {
            switch (PeerCodec.decode(PeerMessageDispatcher.copy(body))) {
                case PeerMessage.Publishing publishing -> receiver.received(from, publishing);
                case PeerMessage.Publishings(var all) -> receiver.received(from, all);
                case PeerMessage.Stored stored -> dispatcher.received(stored);
                case PeerMessage.AllStored stored -> dispatcher.received(stored);
                case SessionMessage session -> sessions.received(from, session);
                case PeerMessage.AskRetained _, PeerMessage.RetainedRows _ ->
                        LOG.warn("node {} sent a request as a one-way message", from);
            }
        } catch (UnreadableMessage e) {
            LOG.error("dropped a message from node {}: {}", from, e.getMessage());
        }
    }

    /** A publication that a node can't take is refused: its publisher would wait for good. */
    private void refuse(NodeId to, ByteBuffer body) {
        try {
            if (PeerCodec.decode(PeerMessageDispatcher.copy(body))
                    instanceof PeerMessage.Publishing publishing) {
                PublishOutcome refused =
                        Reason.NOT_SENT.because(
                                "node "
                                        + to
                                        + " cannot receive it; compare mqtt.maxPacketSize on all nodes");
                dispatcher.received(
                        new PeerMessage.Stored(publishing.receipt(), refused, List.of(), true));
            }
        } catch (UnreadableMessage e) {
            LOG.error("dropped a message for node {}: {}", to, e.getMessage());
        }
    }

    private void question(Message.Asked asked) {
        try {
            PeerMessage message = PeerCodec.decode(PeerMessageDispatcher.copy(asked.body()));
            if (message instanceof PeerMessage.AskRetained question) {
                retained.answer(question, rows -> asked.answer(PeerCodec.encode(rows)));
            } else {
                asked.refuse("not a request");
            }
        } catch (UnreadableMessage e) {
            asked.refuse(String.valueOf(e.getMessage()));
        }
    }
}
