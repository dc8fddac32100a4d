package io.carillon.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TaskTimesTest {
    private long now;
    private final TaskTimes times = new TaskTimes("shard-0", () -> now);

    @Test
    void theLongestTaskIsReportedForAtLeastAMinute() {
        run(70);
        run(30);
        assertEquals(70, times.longestNanos());
        now += TimeUnit.SECONDS.toNanos(61);
        run(20);
        assertEquals(70, times.longestNanos());
        now += TimeUnit.SECONDS.toNanos(60);
        assertEquals(20, times.longestNanos());
        now += TimeUnit.SECONDS.toNanos(60);
        assertEquals(0, times.longestNanos());
    }

    @Test
    void aLambdaIsNamedAfterItsClass() {
        assertEquals(getClass().getName(), NamedTask.nameOf((Runnable) () -> {}));
    }

    private void run(long nanos) {
        now += nanos;
        times.finished(this, now - nanos);
    }
}
