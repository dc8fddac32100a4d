package io.carillon.cluster.ownership.intent;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.ownership.NodeState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The future of each node, by the notices of all that are there. A node that is there is never
 * taken for gone, whoever says so. One that has said that it leaves and went away does not stay,
 * until it comes back and says otherwise; who did not hear it is told by those who did. One thread.
 */
public final class ScalingState {
    private static final ScalingNotice NOTHING =
            new ScalingNotice(ScalingRequest.NONE, false, Set.of());

    private final Map<NodeId, ScalingNotice> said = new HashMap<>();

    /** The nodes that a decommissioned one has declared lost. That must outlast it. */
    private final Set<NodeId> inherited = new HashSet<>();

    /** The node says this now; true if something else is to become of nodes than before. */
    public boolean hear(NodeId from, ScalingNotice notice) {
        ScalingNotice before = said.put(from, notice);
        ScalingNotice known = before == null ? NOTHING : before;
        if (known.asked().leaves()) {
            inherited.removeAll(known.asked().gone());
        }
        if (notice.asked().leaves()) {
            inherited.addAll(notice.asked().gone());
        }
        inherited.remove(from);
        return !notice.asked().equals(known.asked()) || notice.drained() != known.drained();
    }

    /**
     * What a node tells the others.
     *
     * @param asked what is asked for there
     * @param drained whether it is to lead nothing for a while
     * @param present the nodes that are there
     */
    public ScalingNotice notice(ScalingRequest asked, boolean drained, Set<NodeId> present) {
        Set<NodeId> left = new TreeSet<>(); // if there were ever more: each node names the same
        left.addAll(inherited);
        left.removeAll(present);
        for (NodeId node : said.keySet()) {
            if (leaves(node) && !present.contains(node)) {
                left.add(node);
            }
        }
        return new ScalingNotice(
                asked,
                drained,
                left.stream().limit(ScalingRequest.GONE_MAX).collect(Collectors.toSet()));
    }

    /** Whether the node is to lead nothing for a while, as it says. */
    public boolean isDrained(NodeId node) {
        return said(node).drained();
    }

    private boolean leaves(NodeId node) {
        return said(node).asked().leaves();
    }

    private ScalingNotice said(NodeId node) {
        return said.getOrDefault(node, NOTHING);
    }

    /**
     * What is to become of a node.
     *
     * @param present the nodes that are there
     */
    public NodeState.Intent of(NodeId node, Set<NodeId> present) {
        if (present.contains(node)) {
            return leaves(node) ? NodeState.Intent.LEAVES : NodeState.Intent.STAYS;
        }
        return departed(present).contains(node) ? NodeState.Intent.GONE : NodeState.Intent.STAYS;
    }

    /** Nodes that are not there and are not to come back. */
    public Set<NodeId> departed(Set<NodeId> present) {
        Set<NodeId> departed = new HashSet<>(goneAsSaid(present));
        present.forEach(node -> departed.addAll(said(node).left()));
        said.keySet().stream().filter(this::leaves).forEach(departed::add);
        departed.addAll(inherited);
        departed.removeAll(present);
        return departed;
    }

    /** Nodes that are there, though somebody who is there too says that they are gone for good. */
    public Set<NodeId> mistaken(Set<NodeId> present) {
        Set<NodeId> mistaken = new TreeSet<>(goneAsSaid(present));
        mistaken.retainAll(present);
        return mistaken;
    }

    private Set<NodeId> goneAsSaid(Set<NodeId> present) {
        Set<NodeId> gone = new HashSet<>();
        for (NodeId node : present) {
            gone.addAll(said(node).asked().gone());
        }
        return gone;
    }
}
