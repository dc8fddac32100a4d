package io.carillon.cluster.replication.raft.adapter;

import io.carillon.loop.Loop;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One heartbeat timer for all groups of a node. Their messages leave together, so an idle node
 * wakes a few times per period, and not a few times per group. Each node has its own phase, because
 * followers stand for election at a heartbeat, and doing so at once would split the vote.
 */
public final class Heartbeats {
    private final long periodMillis;
    private final InstantSource clock;
    private final long phaseMillis;
    private final Map<Loop, List<Runnable>> next = new ConcurrentHashMap<>();

    /**
     * @param phaseMillis the offset within each period, which differs between nodes
     */
    public Heartbeats(long periodMillis, InstantSource clock, long phaseMillis) {
        this.periodMillis = periodMillis;
        this.clock = clock;
        this.phaseMillis = phaseMillis;
    }

    /** Runs the task once, at the loop's next heartbeat. On the loop. */
    public void atNext(Loop loop, Runnable task) {
        loop.assertInside();
        List<Runnable> tasks = next.computeIfAbsent(loop, each -> new ArrayList<>());
        if (tasks.isEmpty()) {
            long sinceLast = Math.floorMod(clock.millis() - phaseMillis, periodMillis);
            loop.schedule(periodMillis - sinceLast, () -> beat(loop));
        }
        tasks.add(task);
    }

    private void beat(Loop loop) {
        List<Runnable> due = next.remove(loop);
        if (due != null) {
            // Separately, so that one failure does not affect the others.
            due.forEach(loop::executeUrgent);
        }
    }
}
