package io.carillon.cluster.link;

import io.carillon.cluster.NodeId;
import java.util.Optional;
import java.util.Set;

/** The links over which one loop sends. */
public interface LinkTable {
    Optional<PeerLink> link(NodeId peer);

    /** The peers with a link, up or down, in the order of their names. */
    Set<NodeId> peers();

    void flush();
}
