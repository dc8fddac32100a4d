package io.carillon.cluster.link.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.loop.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NettyLoopTest {
    private static final int TASKS = 200;

    private final IoLoop io = IoLoop.start();
    private final Loop loop = new NettyLoop(io.loop(), "link-0");
    private final List<Integer> done = new ArrayList<>();

    @AfterEach
    void stop() {
        io.stop();
    }

    @Test
    void timersAndUrgentTasksOvertakeABacklogThatKeepsItsOrder() {
        CompletableFuture<Integer> urgent = new CompletableFuture<>();
        CompletableFuture<Integer> timer = new CompletableFuture<>();
        loop.execute(
                () -> {
                    IntStream.range(0, TASKS).forEach(i -> loop.execute(() -> workAMillisecond(i)));
                    loop.executeUrgent(() -> urgent.complete(done.size()));
                    loop.schedule(20, () -> timer.complete(done.size()));
                });

        assertEquals(0, urgent.join());
        assertTrue(timer.join() <= 40, "after " + timer.join() + " tasks");
        io.stop();
        assertEquals(IntStream.range(0, TASKS).boxed().toList(), done);
    }

    private void workAMillisecond(int task) {
        long start = System.nanoTime();
        while (System.nanoTime() - start < 1_000_000) {
            Thread.onSpinWait();
        }
        done.add(task);
    }
}
