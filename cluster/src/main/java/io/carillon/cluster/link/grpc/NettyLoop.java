package io.carillon.cluster.link.grpc;

import io.carillon.loop.Loop;
import io.carillon.loop.TaskTimes;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.util.concurrent.TimeUnit;

/**
 * One of Netty's event loops as a loop. It has no turns: what is to run at the end of one runs
 * after the tasks that wait.
 */
final class NettyLoop implements Loop {
    private final EventLoop loop;
    private final String name;
    private final TaskTimes times;

    NettyLoop(EventLoop loop, String name) {
        this.loop = loop;
        this.name = name;
        this.times = new TaskTimes(name, System::nanoTime);
        loop.execute(() -> Thread.currentThread().setName(name));
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(timed(task));
    }

    /** Netty runs queued tasks for up to a second before it polls sockets, but not new timers. */
    @Override
    public void executeYielding(Runnable task) {
        schedule(0, task);
    }

    /** Counts the handling of a socket event as a task. */
    void finished(Object handler, long startNanos) {
        times.finished(handler, startNanos);
    }

    private Runnable timed(Runnable task) {
        return () -> {
            long start = System.nanoTime();
            task.run();
            times.finished(task, start);
        };
    }

    @Override
    public long longestTaskNanos() {
        return times.longestNanos();
    }

    @Override
    public Timer schedule(long delayMillis, Runnable task) {
        ScheduledFuture<?> scheduled =
                loop.schedule(timed(task), delayMillis, TimeUnit.MILLISECONDS);
        return () -> scheduled.cancel(false);
    }

    @Override
    public void atTurnEnd(Runnable task) {
        assertInside();
        execute(task);
    }

    @Override
    public boolean isInside() {
        return loop.inEventLoop();
    }

    @Override
    public int pending() {
        return loop instanceof SingleThreadEventExecutor single ? single.pendingTasks() : 0;
    }

    @Override
    public String name() {
        return name;
    }
}
