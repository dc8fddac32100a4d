package io.carillon.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.ReasonCode;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class CompletedIdsTest {
    private final CompletedIds done = new CompletedIds(20);

    @Test
    void keepsTheNewestAfterItsMaximumIsRaised() {
        add(1, 27);
        done.raiseMax(50);
        add(28, 60);
        assertEquals("50: 11 to 60", remembered(60));
    }

    @Test
    void omitsOldIdentifiersThatTheQueueIsAboutToReuse() {
        done.raiseMax(100);
        add(1, 30);
        add(65_501, 65_530);
        assertEquals("30: 65501 to 65530", remembered(65_530));
    }

    private void add(int first, int last) {
        for (int id = first; id <= last; id++) {
            done.add(id, ReasonCode.SUCCESS);
        }
    }

    private String remembered(int newestId) {
        TreeMap<Integer, ReasonCode> ids = new TreeMap<>();
        done.copyTo(ids, newestId);
        return ids.size() + ": " + ids.firstKey() + " to " + ids.lastKey();
    }
}
