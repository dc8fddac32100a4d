package io.carillon.cluster.interest;

import io.carillon.cluster.NodeId;
import io.carillon.loop.Loop;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The dependencies that all parts of one node's {@link Interest} share.
 *
 * @param prior what is under way by what was known before
 * @param touched asks for the end of this turn to be attended to
 */
record InterestContext(
        NodeId self,
        Loop loop,
        PeerStreams streams,
        SharedPages pages,
        WantsListener listener,
        InterestSettings settings,
        StringHash hash,
        Counters counters,
        InFlightWork prior,
        Runnable touched,
        RangeScans scans,
        ToLongFunction<NodeId> owed,
        Predicate<NodeId> inactive) {

    /** How long the peer may still act on what it knows, though it is given up now. */
    long owedMillis(NodeId peer) {
        return owed.applyAsLong(peer);
    }

    /** True if the peer publishes nothing until it has caught up, so barriers may skip it. */
    boolean isInactive(NodeId peer) {
        return inactive.test(peer) && owedMillis(peer) == 0;
    }

    /** False if there is no room for the message now. */
    boolean send(NodeId peer, Message message) {
        return streams.send(peer, MessageCodec.encode(message));
    }
}
