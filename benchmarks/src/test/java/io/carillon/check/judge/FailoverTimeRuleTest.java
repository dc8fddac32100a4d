package io.carillon.check.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.check.history.CloseReason;
import io.carillon.check.history.Event;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each event takes a second. Clients connect to node 0 unless stated otherwise. */
class FailoverTimeRuleTest {
    private static final String RULE = "P9 every";

    private static HistoryBuilder cluster() {
        return new HistoryBuilder().expectsStability(3);
    }

    private static HistoryBuilder connectTakes(int seconds, HistoryBuilder history) {
        return history.asks("c", 9, true, false).quiet(seconds - 1).accepted("c", 9, true);
    }

    private static void assertLate(int faults, HistoryBuilder history) throws IOException {
        assertEquals(faults, history.broken(RULE).size());
    }

    @Test
    void aClientIsTimedFromItsFirstAttemptAtAHealthyNode() throws IOException {
        assertLate(0, connectTakes(5, cluster().faultOf(1, 2).quiet(9)));
        assertLate(1, connectTakes(6, cluster().faultOf(1, 2)));
        assertLate(0, connectTakes(9, cluster().faultOf(1, 0)));
        assertLate(1, cluster().faultOf(1, 2).asks("never", 1, true, false).quiet(6));
    }

    @Test
    void aRejectionDoesNotServeAClient() throws IOException {
        HistoryBuilder connects =
                cluster()
                        .faultOf(1, 2)
                        .asks("c", 1, true, false)
                        .at(now -> new Event.Ended(now + 1, "c", 1, CloseReason.CLOSED));
        assertLate(1, connectTakes(4, connects));

        HistoryBuilder publishes = cluster().connects("c", 1).faultOf(1, 2);
        IntStream.range(0, 4)
                .forEach(
                        i ->
                                publishes
                                        .sends("c", 1, i, "t", 1)
                                        .at(now -> new Event.Refused(now, "c", 1, i, "busy")));
        assertLate(1, publishes);
    }

    @Test
    void publishersOfHealthyNodesAndDevicesOfALostZoneAreTimed() throws IOException {
        assertLate(
                1,
                cluster()
                        .connects("c", 1)
                        .faultOf(1, 2)
                        .sends("c", 1, 0, "t", 1)
                        .quiet(5)
                        .acknowledged("c", 1, 0));
        assertLate(
                1,
                cluster()
                        .fault(1)
                        .at(now -> new Event.NodeLost(now, 1, 2))
                        .at(now -> new Event.DeviceReconnecting(now, "d", 0))
                        .quiet(4)
                        .at(now -> new Event.DeviceReconnecting(now, "d", 1))
                        .at(now -> new Event.DeviceServed(now, "d")));
    }

    @Test
    void twoFailuresHaveNoLimitAndALongerTimeoutRaisesIt() throws IOException {
        assertLate(0, connectTakes(9, cluster().faultOf(1, 2).faultOf(2, 1)));
        assertLate(
                0,
                connectTakes(
                        9, cluster().at(now -> new Event.FailoverLimit(now, 9_000)).faultOf(1, 2)));
    }

    @Test
    void saturatedCoresMakeARunInconclusive() throws IOException {
        HistoryBuilder during =
                cluster()
                        .faultOf(1, 2)
                        .asks("c", 1, true, false)
                        .at(now -> new Event.CpuSampled(now, 99))
                        .quiet(6);
        assertLate(0, during);
        assertFalse(during.judged().isConclusive());
        assertFalse(
                cluster()
                        .at(now -> new Event.CpuSampled(now, 99))
                        .faultOf(1, 2)
                        .judged()
                        .isConclusive());
        assertTrue(
                cluster()
                        .at(now -> new Event.CpuSampled(now, 60))
                        .faultOf(1, 2)
                        .judged()
                        .isConclusive());
    }
}
