package io.carillon.cluster.protocol;

import io.carillon.cluster.Incarnation;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.membership.MembersListener;
import io.carillon.cluster.membership.Peer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tracks nodes that have left the cluster but may not know it. Until its lease ends, such a node
 * may still acknowledge its clients' messages. So no other connection may replace one of its
 * clients, and no will of theirs may be published, until that lease has ended or the node's process
 * is known to have exited. On the cluster loop.
 */
public final class DepartedNodes implements MembersListener {
    private final Function<NodeId, Runnable> gone;
    private final BiConsumer<Peer, Consumer<Boolean>> isDeserted;
    private final BiConsumer<NodeId, Runnable> outlast;
    private final Consumer<NodeId> ended;
    private final Consumer<NodeId> forget;
    private final LiveIncarnations incarnations;

    private final Map<NodeId, Incarnation> there = new HashMap<>();

    private final Map<NodeId, Farewell> open = new HashMap<>();

    private record Farewell(Peer peer, List<Runnable> then) {}

    /**
     * Starts with no departed node.
     *
     * @param gone called when a node has left or restarted; returns the task to run once it can no
     *     longer act
     * @param isDeserted checks whether a node's process has exited
     * @param outlast runs a task once the lease of a departed node has ended
     * @param ended called when a node's process has exited
     * @param forget called once a node can no longer act, unless the same incarnation has rejoined:
     *     it then holds a new lease, even while its link is down
     * @param incarnations updated with those that are members, or may still act as members
     */
    public DepartedNodes(
            Function<NodeId, Runnable> gone,
            BiConsumer<Peer, Consumer<Boolean>> isDeserted,
            BiConsumer<NodeId, Runnable> outlast,
            Consumer<NodeId> ended,
            Consumer<NodeId> forget,
            LiveIncarnations incarnations) {
        this.gone = gone;
        this.isDeserted = isDeserted;
        this.outlast = outlast;
        this.ended = ended;
        this.forget = forget;
        this.incarnations = incarnations;
    }

    /** The departed nodes that may still act. */
    public Set<NodeId> open() {
        return open.keySet();
    }

    @Override
    public void left(Peer peer) {
        there.remove(peer.node());
        // A node that leaves again may still hold the lease with which it left before.
        Farewell former = open.get(peer.node());
        List<Runnable> then = new ArrayList<>(former == null ? List.of() : former.then());
        then.add(gone.apply(peer.node()));
        Farewell farewell = new Farewell(peer, then);
        open.put(peer.node(), farewell);
        isDeserted.accept(peer, deserted -> answered(farewell, deserted));
        outlast.accept(peer.node(), () -> end(farewell));
    }

    private void answered(Farewell farewell, boolean deserted) {
        if (deserted && isOpen(farewell)) {
            ended.accept(farewell.peer().node());
            end(farewell);
        }
    }

    /** A node's earlier incarnations have ended, because a data directory can be open only once. */
    @Override
    public void joined(Peer peer) {
        there.put(peer.node(), peer.incarnation());
        incarnations.joined(peer.incarnation());
        Farewell former = open.get(peer.node());
        if (former != null && !former.peer().incarnation().equals(peer.incarnation())) {
            end(former);
        }
    }

    private boolean isOpen(Farewell farewell) {
        return farewell.equals(open.get(farewell.peer().node()));
    }

    private void end(@Nullable Farewell farewell) {
        if (farewell == null || !open.remove(farewell.peer().node(), farewell)) {
            return;
        }
        Incarnation left = farewell.peer().incarnation();
        if (!left.equals(there.get(farewell.peer().node()))) {
            incarnations.left(left);
            forget.accept(farewell.peer().node());
        }
        farewell.then().forEach(Runnable::run);
    }
}
