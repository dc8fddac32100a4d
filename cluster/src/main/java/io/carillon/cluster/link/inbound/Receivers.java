package io.carillon.cluster.link.inbound;

import io.carillon.cluster.DiskId;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.link.frame.Control.Hello;
import io.carillon.cluster.link.peer.KnownPeer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The receivers of all peers that have dialed this node. If one is evicted, its peer finds that out
 * from the next welcome, and takes back its unacknowledged messages. On the links' loop.
 */
public final class Receivers {
    private static final int NODES_MAX = 1_024;

    private final Map<NodeId, Receiver> receivers = new HashMap<>();

    public @Nullable KnownPeer known(NodeId node) {
        Receiver receiver = receivers.get(node);
        return receiver == null ? null : receiver.known();
    }

    /** The receiver for a hello. A new incarnation or numbering gets a new one. */
    Receiver of(Hello hello, Function<Hello, Receiver> make) {
        NodeId node = hello.from().node();
        Receiver last = receivers.get(node);
        if (last != null && last.isContinuedBy(hello)) {
            return last;
        }
        if (last != null) {
            last.replaced();
        } else if (receivers.size() >= NODES_MAX) {
            receivers.values().removeIf(each -> !each.known().holdsName());
        }
        Receiver next = make.apply(hello);
        receivers.put(node, next);
        return next;
    }

    public void admitted(NodeId node, DiskId disk) {
        Receiver receiver = receivers.get(node);
        if (receiver != null) {
            receiver.yieldName(disk);
        }
    }

    public void beat() {
        receivers.values().forEach(Receiver::beat);
    }
}
