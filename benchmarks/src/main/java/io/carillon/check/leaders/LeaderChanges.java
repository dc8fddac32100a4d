package io.carillon.check.leaders;

import io.carillon.check.history.Event;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns samples of the nodes' metrics into election events. Thread-safe. */
final class LeaderChanges {
    private static final Pattern LEADER =
            Pattern.compile("carillon_shard_leader(\\{.*shard=\"(\\d+)\".*)");
    private static final String WON = "carillon_shards_elections_won_total";

    private record Leadership(int node, long generation, long term) {
        boolean isAfter(Leadership other) {
            return generation == other.generation
                    ? term > other.term
                    : generation > other.generation;
        }
    }

    private final Map<Integer, Leadership> latest = new HashMap<>();
    private final Map<Integer, Integer> wonByNode = new HashMap<>();
    private final Consumer<Event> history;

    LeaderChanges(Consumer<Event> history) {
        this.history = history;
    }

    /** Reads a node's series by name and labels; there are none if it did not respond. */
    synchronized void sample(long nanos, int node, Map<String, Double> series) {
        series.forEach(
                (name, value) -> {
                    Matcher leader = LEADER.matcher(name);
                    if (value > 0 && leader.matches()) {
                        String labels = leader.group(1);
                        Double generation = series.get("carillon_shard_generation" + labels);
                        Double term = series.get("carillon_shard_term" + labels);
                        if (generation != null && term != null) {
                            leads(
                                    nanos,
                                    Integer.parseInt(leader.group(2)),
                                    new Leadership(node, generation.longValue(), term.longValue()));
                        }
                    } else if (name.startsWith(WON)) {
                        won(nanos, node, value.intValue());
                    }
                });
    }

    private void leads(long nanos, int shard, Leadership seen) {
        Leadership known = latest.get(shard);
        if (known != null && !seen.isAfter(known)) {
            return;
        }
        latest.put(shard, seen);
        // A leader that changes its voters continues in the next generation.
        if (known == null
                || known.node() != seen.node()
                || known.generation() == seen.generation()) {
            history.accept(new Event.LeaderElected(nanos, shard, seen.node(), seen.term()));
        }
    }

    private void won(long nanos, int node, int total) {
        Integer before = wonByNode.put(node, total);
        // A restart resets the counter.
        int added = before == null || total < before ? total : total - before;
        if (added > 0) {
            history.accept(new Event.ElectionsWon(nanos, node, added));
        }
    }
}
