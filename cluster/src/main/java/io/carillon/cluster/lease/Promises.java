package io.carillon.cluster.lease;

import io.carillon.cluster.Incarnation;
import io.carillon.cluster.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The views that this node has agreed to, by peer and with their ends: who it was promised to may
 * rely on it for as long. Bounded by the pairs of a node and a view that come up within one term.
 * Times in milliseconds of one clock; for one thread.
 */
final class Promises {
    private record Promise(NodeId to, Incarnation start, View view, LeaseTerms terms) {}

    /** When each was given last. */
    private final Map<Promise, Long> given = new LinkedHashMap<>();

    // Both spare each heartbeat a scan of all promises.
    private long firstEndMillis = Long.MAX_VALUE;
    private @Nullable View hasAllHolders;

    void add(NodeId to, Incarnation start, View view, LeaseTerms terms, long nowMillis) {
        Promise promise = new Promise(to, start, view, terms);
        given.remove(promise); // or the key would keep an equal view, which is slow to compare
        given.put(promise, nowMillis);
        firstEndMillis = Math.min(firstEndMillis, nowMillis + terms.millis());
        hasAllHolders = view.equals(hasAllHolders) && view.has(to, start) ? view : null;
    }

    /** Until when a promise to the node stands, by whichever start; 0 if there is none. */
    long untilMillis(NodeId to) {
        long last = 0;
        for (Map.Entry<Promise, Long> each : given.entrySet()) {
            if (each.getKey().to().equals(to)) {
                last = Math.max(last, endMillis(each));
            }
        }
        return last;
    }

    /**
     * True if the node can't be promised anything yet: somebody else, who is not of the view now,
     * relies on a view without that node, or might still answer subscribers without it.
     */
    boolean exclude(NodeId node, Incarnation start, View now, long nowMillis) {
        if (now.equals(hasAllHolders)) {
            return false;
        }
        boolean all = true;
        for (Map.Entry<Promise, Long> each : given.entrySet()) {
            Promise promise = each.getKey();
            if (!now.has(promise.to(), promise.start())) {
                all = false;
                boolean knew = promise.view().has(node, start);
                long term = knew ? promise.terms().answerMillis() : promise.terms().millis();
                if (nowMillis < each.getValue() + term) {
                    return true;
                }
            }
        }
        hasAllHolders = all ? now : null;
        return false;
    }

    /** Earlier starts of these nodes have ended, because a disk is open only once. */
    void endEarlierStarts(View reachable) {
        given.keySet()
                .removeIf(
                        each -> {
                            Incarnation now = reachable.nodes().get(each.to());
                            return now != null
                                    && each.start().disk().equals(now.disk())
                                    && each.start().boot() < now.boot();
                        });
    }

    /** The node does not rely on anything any more. */
    void ended(NodeId node) {
        given.keySet().removeIf(each -> each.to().equals(node));
    }

    /** Forgets what stands no longer. */
    void pass(long nowMillis) {
        if (nowMillis >= firstEndMillis) {
            given.entrySet().removeIf(each -> endMillis(each) <= nowMillis);
            firstEndMillis =
                    given.entrySet().stream()
                            .mapToLong(Promises::endMillis)
                            .min()
                            .orElse(Long.MAX_VALUE);
        }
    }

    private static long endMillis(Map.Entry<Promise, Long> promise) {
        return promise.getValue() + promise.getKey().terms().millis();
    }
}
