package io.carillon.net.backpressure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PausedPublishersTest {
    private final EmbeddedChannel host = new EmbeddedChannel();
    private final List<Integer> resumed = new ArrayList<>();
    private boolean congested;

    @Test
    void publishersResumeInOrderAndNotAllAtOnce() {
        host.freezeTime();
        PausedPublishers pressure = new PausedPublishers(host.eventLoop());
        List<Integer> all = IntStream.range(0, 32).boxed().toList();
        all.forEach(
                i ->
                        pressure.pause(
                                new ReadGate(new EmbeddedChannel(), () -> resumed.add(i)),
                                () -> congested));
        assertEquals(all.subList(0, 8), poll(false));
        assertEquals(all.subList(0, 8), poll(true));
        assertEquals(all.subList(0, 16), poll(false));
        assertEquals(all, poll(false));
    }

    private List<Integer> poll(boolean isCongested) {
        congested = isCongested;
        host.advanceTimeBy(2, TimeUnit.MILLISECONDS);
        host.runPendingTasks();
        return resumed;
    }
}
