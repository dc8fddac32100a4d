package io.carillon.cluster.replication.raft.adapter;

import io.carillon.loop.Loop;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The heartbeat that all groups of a node have in common. What they have to say then leaves
 * together: a node that has nothing else to do is woken a few times per heartbeat, and not a few
 * times for each group. Each node has a moment of its own: followers that miss their leader stand
 * for election at a heartbeat, and if all did so at once nobody would win.
 */
public final class Heartbeats {
    private final long periodMillis;
    private final InstantSource clock;
    private final long phaseMillis;
    private final Map<Loop, List<Runnable>> next = new ConcurrentHashMap<>();

    /**
     * @param phaseMillis when in each period; another moment for each node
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
            due.forEach(loop::executeUrgent); // each by itself: one that fails takes no other along
        }
    }
}
