package io.carillon.cluster.interest;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.interest.Message.Applied;
import io.carillon.cluster.interest.Message.Position;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the versions applied in this turn, the last of each source only, and confirms them at
 * its end. It waits for what was begun before it was applied, but not for ever; what is applied
 * meanwhile waits behind it. One that is lost is made up for: who misses it tells a digest again.
 * On the loop.
 */
final class Acknowledgements {
    private final InterestContext here;
    private Map<NodeId, Map<InterestSource, Position>> turn = new LinkedHashMap<>();

    /** What waits for prior work; null if nothing does. */
    private @Nullable Map<NodeId, Map<InterestSource, Position>> waiting;

    Acknowledgements(InterestContext here) {
        this.here = here;
    }

    void add(NodeId announcingNode, SourceEpoch sourceEpoch, long version) {
        turn.computeIfAbsent(announcingNode, _ -> new LinkedHashMap<>())
                .put(sourceEpoch.source(), new Position(sourceEpoch, version));
        here.touched().run();
    }

    /**
     * Reports a complete copy to a new leader at once. It renews no lease until then, and in-flight
     * work may be stuck on another shard that has no leader yet.
     */
    void loaded(NodeId announcingNode, SourceEpoch sourceEpoch) {
        here.send(announcingNode, new Applied(List.of(new Position(sourceEpoch, Position.LOADED))));
    }

    /** Tells an announcer whose source epoch is over of the later one; confirms nothing of that. */
    void refer(NodeId announcingNode, SourceEpoch later) {
        turn.computeIfAbsent(announcingNode, _ -> new LinkedHashMap<>())
                .putIfAbsent(later.source(), new Position(later, 0));
        here.touched().run();
    }

    /**
     * The stream to the peer is gone: what it is told from now on begins with the next one, where
     * this would confirm what may be forgotten by then.
     */
    void forget(NodeId peer) {
        turn.remove(peer);
        if (waiting != null) {
            waiting.remove(peer);
        }
    }

    void send() {
        if (waiting == null && !turn.isEmpty()) {
            Map<NodeId, Map<InterestSource, Position>> due = turn;
            waiting = due;
            turn = new LinkedHashMap<>();
            here.prior().whenDone(() -> send(due));
            if (waiting != null) {
                here.loop().schedule(priorMillisMax(), () -> send(due));
            }
        }
    }

    /**
     * Half of what a barrier waits: a shard that nobody leads keeps what is retained there under
     * way, and peers are not to take this node for stuck by that.
     */
    private long priorMillisMax() {
        return here.settings().barrierMillisMax() / 2;
    }

    @SuppressWarnings("ReferenceEquality") // these, and not others that say the same
    private void send(Map<NodeId, Map<InterestSource, Position>> due) {
        if (due != waiting) {
            return; // sent already
        }
        waiting = null;
        due.forEach(
                (announcingNode, positions) ->
                        here.send(announcingNode, new Applied(List.copyOf(positions.values()))));
        if (!turn.isEmpty()) {
            here.touched().run();
        }
    }
}
