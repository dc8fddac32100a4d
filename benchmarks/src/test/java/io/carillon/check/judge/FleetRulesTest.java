package io.carillon.check.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.check.history.Event;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules for false wills, for elections, and for the fleet's final state. */
class FleetRulesTest {
    private static final String WILLS = "P7 no will";
    private static final String ELECTIONS = "P9 a fault";
    private static final int SHARDS = 4;

    private static HistoryBuilder cluster() {
        HistoryBuilder history = new HistoryBuilder().expectsStability(3);
        for (int shard = 0; shard < SHARDS; shard++) {
            history.elects(shard, 1);
        }
        return history;
    }

    private static void assertViolations(int expected, String promise, HistoryBuilder history)
            throws IOException {
        List<String> broken = history.broken(promise);
        assertEquals(expected, broken.size(), broken::toString);
    }

    @Test
    void aFaultExcusesOnlyTheWillsOfItsOwnNode() throws IOException {
        assertEquals(
                List.of("the will of device was published although no fault affected its node-2"),
                cluster().faultOf(1, 0).deviceWill(0, 0).deviceWill(1, 0).broken(WILLS));
    }

    @Test
    void aWillWithoutAFaultIsFalse() throws IOException {
        assertViolations(1, WILLS, cluster().deviceWill(0, 0));
        assertViolations(1, WILLS, cluster().faultOf(1, 0).faultEnds(1).quiet(20).deviceWill(0, 0));
    }

    @Test
    void aWillIsJudgedByWhenItsConnectionWasLost() throws IOException {
        assertViolations(
                0, WILLS, cluster().faultOf(1, 0).faultEnds(1).quiet(60).deviceWill(0, 60));
        assertViolations(1, WILLS, cluster().faultOf(1, 0).deviceWill(0, 4));
    }

    @Test
    void aLossOfQuorumExcusesTheWillsOfAllNodes() throws IOException {
        assertViolations(0, WILLS, cluster().fault(1).deviceWill(2, 0));
        assertViolations(0, WILLS, cluster().faultOf(1, 0).faultOf(2, 1).deviceWill(2, 0));
        assertViolations(
                1,
                WILLS,
                cluster().faultOf(1, 0).faultEnds(1).quiet(6).faultOf(2, 1).deviceWill(2, 0));
    }

    @Test
    void nothingExcusesTheWillOfAConnectionThatIsStillServed() throws IOException {
        assertViolations(
                1,
                WILLS,
                new HistoryBuilder()
                        .fault(1)
                        .at(now -> new Event.DeviceOutlivedWill(now, "device")));
    }

    @Test
    void willsAndElectionsAreUnlimitedUnlessStabilityIsExpected() throws IOException {
        assertTrue(
                new HistoryBuilder().faultOf(1, 0).deviceWill(1, 0).elects(0, 50).judged().kept());
    }

    @Test
    void theLeadersOfAShardAreLimitedUntilTheNextFault() throws IOException {
        HistoryBuilder history = cluster().faultOf(1, 0).elects(2, 5).faultEnds(1);
        assertViolations(0, ELECTIONS, history);
        assertViolations(0, ELECTIONS, history.faultOf(2, 0).elects(2, 5).faultEnds(2));
        assertEquals(
                List.of(
                        "fault 2 (kill -9 of node-1) was followed by 6 leaders of shard 2; the limit is 5"),
                history.elects(2, 1).broken(ELECTIONS));
    }

    @Test
    void theLimitGrowsWithTheAffectedNodes() throws IOException {
        assertViolations(0, ELECTIONS, cluster().faultOf(1, 0).faultOf(2, 1).elects(0, 10));
        assertViolations(1, ELECTIONS, cluster().faultOf(1, 0).faultOf(2, 1).elects(0, 11));
        assertViolations(0, ELECTIONS, cluster().fault(1).elects(0, 15));
        assertViolations(1, ELECTIONS, cluster().fault(1).elects(0, 16));
    }

    @Test
    void electionsBetweenSamplesCount() throws IOException {
        HistoryBuilder history =
                cluster().faultOf(1, 0).at(now -> new Event.ElectionsWon(now, 1, 3 * SHARDS));
        assertViolations(0, ELECTIONS, history);
        assertViolations(1, ELECTIONS, history.at(now -> new Event.ElectionsWon(now, 2, 1)));
    }

    @Test
    void electionsDuringSetupAndCleanupBelongToNoFault() throws IOException {
        assertViolations(
                0,
                ELECTIONS,
                cluster().elects(0, 9).faultOf(1, 0).faultEnds(1).settles().elects(0, 9));
    }

    @Test
    void theFleetMustRecoverCompletely() throws IOException {
        assertViolations(0, "P9", cluster().at(now -> new Event.FleetSettled(now, 9, 0, 0, 0, 0)));
        assertEquals(
                List.of(
                        "fleet: 3 acknowledged messages were not received",
                        "fleet: 2 messages were not acknowledged",
                        "fleet: 4 clients did not reconnect",
                        "fleet: 5 sessions were lost"),
                cluster().at(now -> new Event.FleetSettled(now, 9, 2, 3, 4, 5)).broken("P9"));
    }
}
