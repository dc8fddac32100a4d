package io.carillon.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.loop.ManualLoop;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommonSettingsTest {
    private static final String KEY = "cluster.replicas";

    private final ManualLoop loop = new ManualLoop("cluster");
    private final MemberCard self = with(1, Map.of(KEY, "1", "other", "a"));
    private final Members members = new Members(loop, loop.clock(), self);
    private final CommonSettings settings = members.settings();

    @Test
    void differencesAreNamedAndTheLargestValueIsKnown() {
        update(self, with(2, Map.of(KEY, "3", "other", "a")), with(3, Map.of(KEY, "3")));
        assertEquals(
                List.of("cluster.replicas is 1 on node-1 and 3 on node-2, node-3"),
                settings.differences());
        assertEquals(3, settings.largest(KEY, 1));
        assertTrue(settings.isReportedByAll(KEY));
        update(self, with(2, Map.of(KEY, "1", "other", "a")));
        assertEquals(List.of(), settings.differences());
        assertEquals(1, settings.largest(KEY, 1));
    }

    @Test
    void aNodeThatReportsNoValueIsDetected() {
        update(self, Cards.card(2));
        assertEquals(List.of(), settings.differences());
        assertFalse(settings.isReportedByAll(KEY));
        assertEquals(1, settings.largest(KEY, 1));
    }

    @Test
    void theyCrossTheWire() {
        assertEquals(self, MemberCard.of(self.attributes()));
    }

    private void update(MemberCard... cards) {
        loop.execute(() -> members.update(List.of(cards)));
        loop.runUntilIdle();
    }

    private static MemberCard with(int number, Map<String, String> settings) {
        MemberCard card = Cards.card(number);
        return new MemberCard(
                card.node(),
                card.incarnation(),
                card.peer(),
                card.release(),
                card.shards(),
                card.size(),
                card.zone(),
                false,
                settings,
                1,
                false,
                0);
    }
}
