package io.carillon.metadata.store;

import io.carillon.cluster.NodeId;
import io.carillon.loop.Loop;
import io.carillon.metadata.MetadataException;
import io.carillon.metadata.store.MetadataMessage.Announce;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Announces one commit to all members. Waits for a majority to apply it, and briefly for the rest.
 * On the metadata loop.
 */
final class Announcement {
    private static final long STRAGGLER_MILLIS = 2_000;

    private final MetadataPeers peers;
    private final Set<NodeId> lagging = new TreeSet<>();
    private final CompletableFuture<List<String>> done = new CompletableFuture<>();
    private int pending;
    private int confirmed = 1;
    private boolean overdue;

    private Announcement(MetadataPeers peers) {
        this.peers = peers;
    }

    /** Returns the names of the nodes that have not confirmed. */
    static CompletableFuture<List<String>> send(
            Announce commit, MetadataHost host, MetadataPeers peers, ShardClient client) {
        return new Announcement(peers).start(commit, host, client);
    }

    private CompletableFuture<List<String>> start(
            Announce commit, MetadataHost host, ShardClient client) {
        Set<NodeId> members = peers.members().keySet();
        lagging.addAll(members);
        lagging.addAll(peers.absent());
        pending = members.size();
        for (NodeId node : members) {
            var _ =
                    client.call(node, commit)
                            .whenComplete(
                                    (response, _) -> responded(node, commit.equals(response)));
        }
        Loop.Timer timer =
                host.loop()
                        .schedule(
                                STRAGGLER_MILLIS,
                                () -> {
                                    overdue = true;
                                    decide();
                                });
        decide();
        return done.whenComplete((_, _) -> timer.cancel());
    }

    private void responded(NodeId node, boolean applied) {
        pending--;
        if (applied) {
            confirmed++;
            lagging.remove(node);
        }
        decide();
    }

    private void decide() {
        if (confirmed >= peers.quorum() && (pending == 0 || overdue)) {
            done.complete(lagging.stream().map(NodeId::name).toList());
        } else if (pending == 0) {
            done.completeExceptionally(
                    MetadataException.unavailable(
                            "the change is committed, but no quorum of nodes has confirmed it; it takes effect on %s when they are reachable"
                                    .formatted(lagging)));
        }
    }
}
