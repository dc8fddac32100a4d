package io.carillon.node.cluster;

import io.carillon.cluster.DiskId;
import io.carillon.cluster.FailureTimeout;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.Voter;
import io.carillon.cluster.ownership.DrainSettings;
import io.carillon.cluster.ownership.NodePlacement;
import io.carillon.cluster.ownership.founding.BootstrapRules;

/**
 * The settings of a {@link ClusterCore}.
 *
 * @param disk which disk the node has
 * @param zone what may fail together with this node; empty if nothing is known
 * @param source of the numbers of publications that go to shards: another one each time a node
 *     starts
 * @param connectMillis how long a client waits for the leader of its shard
 * @param minorityGraceMillis how long clients stay after the majority was lost
 * @param shutdownDelayMillis until load balancers send no more clients to a node that is not ready
 * @param congestedBytes of messages that shards have to answer: publishers pause from there on
 * @param waitingBytesMax what clients have published and waits: for shards to answer, for this
 *     node's lease, and from other nodes for it, each
 */
public record CoreSettings(
        NodeId self,
        DiskId disk,
        String zone,
        long source,
        BootstrapRules founding,
        DrainSettings drain,
        long connectMillis,
        long minorityGraceMillis,
        long shutdownDelayMillis,
        long congestedBytes,
        long waitingBytesMax,
        FailureTimeout failureTimeout,
        int initialFeatureLevel,
        long replaceAfterMillis) {

    NodePlacement placement() {
        return new NodePlacement(new Voter(self, disk), zone);
    }
}
