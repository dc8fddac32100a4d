package io.carillon.cluster.replication.raft.adapter;

import io.carillon.loop.Loop;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.task.FlushTask;
import io.microraft.impl.task.HeartbeatTask;
import io.microraft.impl.task.LeaderElectionTimeoutTask;
import java.util.concurrent.TimeUnit;

/**
 * Runs MicroRaft's tasks on the shard's loop. Its times are in whole seconds, so its time runs
 * faster than ours.
 */
public final class LoopExecutor implements RaftNodeExecutor {
    private final Loop loop;
    private final Heartbeats beats;
    private final double speed;
    private final ElectionTimer electionTimer;
    private final Runnable touched;
    private Runnable cut = () -> {};
    private boolean inline;
    private boolean heartbeat;
    private boolean closed;

    /**
     * @param speed how many of MicroRaft's seconds pass in one of ours
     * @param touched told before each task, which may change anything
     */
    public LoopExecutor(
            Loop loop,
            Heartbeats beats,
            double speed,
            ElectionTimer electionTimer,
            Runnable touched) {
        this.loop = loop;
        this.beats = beats;
        this.speed = speed;
        this.electionTimer = electionTimer;
        this.touched = touched;
    }

    /** The first task of the call runs within it; tasks that this one brings up come later. */
    void inline(Runnable call) {
        if (closed) {
            return;
        }
        touched.run();
        inline = true;
        try {
            call.run();
        } finally {
            inline = false;
        }
    }

    @Override
    public void execute(Runnable task) {
        if (inline) {
            inline = false;
            task.run();
        } else {
            loop.executeUrgent(() -> run(task));
        }
    }

    /** What is to be done when the log may have been cut, before anybody looks at it. */
    void onCut(Runnable task) {
        cut = task;
    }

    /**
     * What comes here would wait for the disk. Nothing may: when a batch is durable, the replica
     * tells the leader's state how far that goes. But it comes right after each cut of the log.
     */
    @Override
    public void submit(Runnable task) {
        if (task instanceof FlushTask) {
            cut.run();
        } else {
            execute(task);
        }
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        if (task instanceof HeartbeatTask) {
            beats.atNext(loop, () -> heartbeat(() -> run(task)));
            return;
        }
        long millis = Math.max(1, (long) (unit.toMillis(delay) / speed));
        if (task instanceof LeaderElectionTimeoutTask) {
            scheduleNextTerm(task, electionTimer.votesMillis(millis));
        } else {
            loop.schedule(millis, () -> run(task));
        }
    }

    private void scheduleNextTerm(Runnable task, long millis) {
        Runnable due =
                () -> {
                    if (electionTimer.awaitsVotes()) {
                        scheduleNextTerm(task, millis);
                    } else {
                        run(task);
                    }
                };
        // Queued behind the votes that have arrived already.
        loop.schedule(millis, () -> loop.executeUrgent(due));
    }

    /** What followers are to hear though there is no entry for them. */
    void heartbeat(Runnable call) {
        heartbeat = true;
        try {
            call.run();
        } finally {
            heartbeat = false;
        }
    }

    public boolean isHeartbeat() {
        return heartbeat;
    }

    /** No task runs any more. */
    void close() {
        closed = true;
    }

    private void run(Runnable task) {
        if (!closed) {
            touched.run();
            task.run();
        }
    }
}
