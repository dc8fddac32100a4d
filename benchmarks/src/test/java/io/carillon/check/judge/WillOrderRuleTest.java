package io.carillon.check.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.check.history.Event;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class WillOrderRuleTest {
    /** Connection 2 got no CONNACK. */
    private final HistoryBuilder history =
            new HistoryBuilder()
                    .at(now -> new Event.StatusSent(now, "pump", 1))
                    .at(now -> new Event.StatusSent(now, "pump", 3))
                    .at(now -> new Event.StatusSent(now, "fan", 4));

    @Test
    void aWillMustNotFollowALaterConnection() throws IOException {
        online(3);
        online(1);
        will(1);
        assertEquals(
                List.of("the will of connection 1 of pump followed the status of connection 3"),
                history.broken("P13"));
    }

    @Test
    void aWillMustNotOverwriteALaterConnection() throws IOException {
        history.at(now -> new Event.StatusRetained(now, 3, 1, true));
        assertEquals(
                List.of(
                        "the will of connection 1 of pump overwrote the retained status of connection 3"),
                history.broken("P13"));
    }

    @Test
    void aWillMayFollowItsOwnConnectionAndOtherClients() throws IOException {
        online(3);
        online(4);
        will(3);
        history.at(now -> new Event.StatusRetained(now, 3, 3, true));
        assertEquals(List.of(), history.broken("P13"));
    }

    @Test
    void retransmissionsAndAbandonedConnectsHaveNoOrder() throws IOException {
        will(1);
        online(3);
        will(1);
        will(2);
        history.at(now -> new Event.StatusRetained(now, 3, 2, true));
        assertEquals(List.of(), history.broken("P13"));
    }

    private void online(int connection) {
        history.at(now -> new Event.StatusDelivered(now, connection, false));
    }

    private void will(int connection) {
        history.at(now -> new Event.StatusDelivered(now, connection, true));
    }
}
