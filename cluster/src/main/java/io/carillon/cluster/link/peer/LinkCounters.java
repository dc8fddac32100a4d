package io.carillon.cluster.link.peer;

import io.carillon.timing.Durations;
import java.util.concurrent.atomic.LongAdder;

/** The counters of one peer, since the start of this node. Any thread. */
public final class LinkCounters {
    public final LongAdder bytesOut = new LongAdder();
    public final LongAdder messagesOut = new LongAdder();
    public final LongAdder framesOut = new LongAdder();
    public final LongAdder bytesIn = new LongAdder();
    public final LongAdder messagesIn = new LongAdder();
    public final LongAdder droppedLossy = new LongAdder();
    public final LongAdder refusedKept = new LongAdder();
    public final LongAdder tooLarge = new LongAdder();
    public final LongAdder resent = new LongAdder();
    public final LongAdder returned = new LongAdder();
    public final LongAdder connects = new LongAdder();
    public final LongAdder calls = new LongAdder();
    public final LongAdder callsFailed = new LongAdder();
    public final Durations roundTrips = new Durations();

    public LinkStats stats(boolean up, long keptBytes, long waitingBytes, int callsOpen) {
        return new LinkStats(
                up,
                bytesOut.sum(),
                messagesOut.sum(),
                framesOut.sum(),
                bytesIn.sum(),
                messagesIn.sum(),
                droppedLossy.sum(),
                refusedKept.sum(),
                tooLarge.sum(),
                resent.sum(),
                returned.sum(),
                connects.sum(),
                calls.sum(),
                callsFailed.sum(),
                keptBytes,
                waitingBytes,
                callsOpen,
                roundTrips);
    }
}
