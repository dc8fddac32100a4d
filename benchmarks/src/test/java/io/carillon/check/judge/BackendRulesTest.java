package io.carillon.check.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.check.history.Event;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules for the opt-in features. */
class BackendRulesTest {
    @Test
    void theNewestPresenceEventCountsWhateverTheOrderOfArrival() throws IOException {
        HistoryBuilder history =
                new HistoryBuilder()
                        .at(now -> new Event.PresenceReported(now, "back", 2, true))
                        .at(now -> new Event.PresenceReported(now, "back", 1, false))
                        .at(now -> new Event.PresenceReported(now, "gone", 1, false))
                        .at(now -> new Event.PresenceReported(now, "gone", 1, true))
                        .at(now -> new Event.PresenceReported(now, "ghost", 1, true))
                        .at(now -> new Event.PresenceExpected(now, "back", true))
                        .at(now -> new Event.PresenceExpected(now, "gone", false))
                        .at(now -> new Event.PresenceExpected(now, "ghost", false))
                        .at(now -> new Event.PresenceExpected(now, "silent", true));
        assertEquals(
                List.of(
                        "ghost is not reported as disconnected",
                        "silent is not reported as connected"),
                history.broken("presence"));
    }

    @Test
    void aWorkerMustProcessEachAcknowledgedMessage() throws IOException {
        HistoryBuilder history =
                new HistoryBuilder()
                        .connects("p", 1)
                        .sends("p", 1, 0, "t", 1)
                        .acknowledged("p", 1, 0)
                        .sends("p", 1, 1, "t", 1)
                        .acknowledged("p", 1, 1)
                        .sends("p", 1, 2, "t", 1)
                        .at(now -> new Event.Processed(now, 0));
        assertEquals(List.of(), history.broken("a work queue"));
        assertEquals(
                List.of("no worker processed message 1 of p to t at QoS 1"),
                history.at(Event.WorkQueueOpened::new).broken("a work queue"));
    }
}
