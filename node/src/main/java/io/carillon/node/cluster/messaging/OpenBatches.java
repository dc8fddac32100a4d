package io.carillon.node.cluster.messaging;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.link.PeerLink;
import io.carillon.cluster.link.frame.LinkSettings;
import io.carillon.cluster.link.frame.Versions;
import io.carillon.cluster.link.message.Delivery;
import io.carillon.peers.PeerMessage.Publishing;
import io.carillon.peers.PublishingBatch;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The publications of this turn that are not with their links yet, a batch for each node. A batch
 * is opened only where its link is sure to take it, and closed before anything else goes to that
 * node: so it changes neither what arrives nor the order. On the cluster loop.
 */
final class OpenBatches {
    /** A larger message goes alone: it gains nothing, and may be too large for its receiver. */
    private static final int MESSAGE_BYTES_MAX = 8 << 10;

    private record Open(PeerLink link, Delivery delivery, PublishingBatch batch) {}

    private final Map<NodeId, Open> open = new LinkedHashMap<>();

    /** The next batch is likely to be as long as the last. */
    private int lastLength;

    /** Adds to the node's batch; false if it has none that takes this. */
    boolean add(NodeId to, Delivery delivery, Publishing publishing) {
        Open known = open.get(to);
        if (known == null
                || known.delivery() != delivery
                || known.batch().length() >= LinkSettings.FRAME_BYTES
                || isLarge(publishing)) {
            return false;
        }
        known.batch().add(publishing);
        return true;
    }

    /** Begins a new batch with it; false if it has to go alone. */
    boolean open(PeerLink link, Delivery delivery, Publishing publishing) {
        close(link.peer());
        if (link.version() < Versions.BATCHES || !link.hasRoom() || isLarge(publishing)) {
            return false;
        }
        PublishingBatch batch = new PublishingBatch(lastLength);
        batch.add(publishing);
        open.put(link.peer(), new Open(link, delivery, batch));
        return true;
    }

    void close(NodeId to) {
        Open known = open.remove(to);
        if (known != null) {
            offer(known);
        }
    }

    void closeAll() {
        open.values().forEach(this::offer);
        open.clear();
    }

    private void offer(Open each) {
        lastLength = each.batch().length();
        each.link().offer(each.delivery(), PeerMessageType.TRAFFIC, each.batch().toBytes());
    }

    private static boolean isLarge(Publishing publishing) {
        return publishing.publication().message().bytes() > MESSAGE_BYTES_MAX;
    }
}
