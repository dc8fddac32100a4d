package io.carillon.cluster.replication.raft.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.cluster.replication.raft.group.RaftSettings;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class CompactionScheduleTest {
    @Test
    void aLargeLogIsCompactedOnceItIsQuiet() {
        assertEquals(20, secondsUntilDue(second -> (16 << 20) + 100 * second));
    }

    @Test
    void aGrowingLogIsKeptUntilItIsFull() {
        assertEquals(64, secondsUntilDue(second -> second << 20));
    }

    @Test
    void aSmallLogAgesFromItsFirstEntry() {
        assertEquals(1_300, secondsUntilDue(second -> second <= 700 ? 0 : 1 << 20));
    }

    private static long secondsUntilDue(LongUnaryOperator bytesAt) {
        CompactionSchedule schedule =
                new CompactionSchedule(
                        new RaftSettings.Retention(50_000, 64 << 20, 600_000, 1, 1), 0);
        long second = 0;
        while (second < 10_000 && !schedule.isDue(bytesAt.applyAsLong(second), second * 1_000)) {
            second++;
        }
        return second;
    }
}
