package io.carillon.check.leaders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.check.history.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LeaderChangesTest {
    private final List<Event> events = new ArrayList<>();
    private final LeaderChanges changes = new LeaderChanges(events::add);

    private void sample(int node, double leader, double generation, double term) {
        changes.sample(
                0,
                node,
                Map.of(
                        "carillon_shard_leader{shard=\"7\"}",
                        leader,
                        "carillon_shard_generation{shard=\"7\"}",
                        generation,
                        "carillon_shard_term{shard=\"7\"}",
                        term));
    }

    @Test
    void eachLeadershipCountsOnceHoweverFarTheTermJumps() {
        sample(0, 1, 1, 1);
        sample(0, 1, 1, 1);
        sample(2, 0, 1, 2);
        sample(1, 1, 1, 66);
        sample(0, 1, 1, 1);
        sample(1, 1, 1, 67);
        assertEquals(
                List.of(
                        new Event.LeaderElected(0, 7, 0, 1),
                        new Event.LeaderElected(0, 7, 1, 66),
                        new Event.LeaderElected(0, 7, 1, 67)),
                events);
    }

    @Test
    void aChangeOfVotersIsNoChangeOfLeader() {
        sample(0, 1, 1, 5);
        sample(0, 1, 2, 1);
        sample(1, 1, 2, 2);
        assertEquals(
                List.of(new Event.LeaderElected(0, 7, 0, 5), new Event.LeaderElected(0, 7, 1, 2)),
                events);
    }

    @Test
    void theCounterSurvivesMissedSamplesAndRestarts() {
        for (double total : new double[] {5, 5, 8, 2}) {
            changes.sample(0, 1, Map.of("carillon_shards_elections_won_total", total));
            changes.sample(0, 1, Map.of());
        }
        assertEquals(
                Stream.of(5, 3, 2).map(count -> new Event.ElectionsWon(0, 1, count)).toList(),
                events);
    }
}
