package io.carillon.net.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.net.connection.DenialHistory.Action;
import io.carillon.net.connection.DenialHistory.Attempt;
import io.carillon.record.Principal;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DenialHistoryTest {
    private final DenialHistory history = new DenialHistory();

    @Test
    void floodsAreBoundedAndDisplaceNoOtherClientsOperations() {
        add(Action.PUBLISH, "pump", "typo");
        add(Action.PUBLISH, "pump", "typo");
        for (int i = 0; i < 2 * DenialHistory.CLIENTS_MAX; i++) {
            add(Action.CONNECT, "stranger-" + i, "");
            add(Action.PUBLISH, "noisy", "t/" + i);
        }
        assertEquals(
                DenialHistory.CLIENTS_MAX + DenialHistory.PER_CLIENT_MAX + 1,
                history.entries().size());
        assertEquals(
                List.of(2L),
                history.entries().stream()
                        .filter(each -> each.attempt().clientId().equals("pump"))
                        .map(DenialHistory.Entry::times)
                        .toList());
    }

    private void add(Action action, String client, String topic) {
        history.add(
                new Attempt(action, client, null, topic),
                0,
                () -> new DenialHistory.Details("here", "no rule", Principal.ANONYMOUS, 0));
    }
}
