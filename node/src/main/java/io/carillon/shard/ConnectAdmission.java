package io.carillon.shard;

import io.carillon.loop.AnyThread;
import io.carillon.loop.Loop;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.shard.api.ClientChannel;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Admits this node's CONNECTs to one shard at the rate at which the shard answers them. A reconnect
 * storm then waits here, instead of ahead of connected clients' messages in the loops and links.
 * Bounded by the listeners' connections. On the given loop.
 */
public final class ConnectAdmission<C extends ConnectAdmission.Connect> {
    /** Unanswered CONNECTs of a node, divided among the shards. */
    private static final int IN_FLIGHT_MAX = 256;

    /** A CONNECT that stays unanswered for a whole tick shows a backlog, and halves the window. */
    private static final long TICK_MILLIS = 100;

    /** Ticks until unanswered CONNECTs stop counting, as a takeover may idle for seconds. */
    private static final int SILENT_TICKS_MAX = 5;

    /** The same limit while messages lag too, which indicates overload. */
    private static final int SILENT_TICKS_LAGGING_MAX = 50;

    /** A period is this part of the longest wait, which leaves a CONNECT time for its commit. */
    private static final int PERIODS_PER_WAIT = 3;

    /** The smallest window: fewer CONNECTs would not share commits, so each would cost more. */
    private static final int WINDOW_MIN = 8;

    /** The longest that an accepted CONNECT keeps its place, however long the backlog is. */
    private static final long SETTLING_MILLIS_MAX = 4_000;

    /** A CONNECT that waits for its shard. */
    public interface Connect {
        ClientChannel channel();

        /**
         * Has the task run once on the loop, when the CONNECT is accepted, rejected or given up.
         */
        void whenAnswered(Runnable task);

        boolean isAttached();
    }

    private final Loop loop;

    private final MessageLag lag;
    private final int windowMax;
    private final long waitMillisMax;
    private final Consumer<C> admit;
    private final LinkedHashMap<C, Loop.Timer> queued = new LinkedHashMap<>();
    private final Set<C> inFlight = new HashSet<>();

    /**
     * The tick of each accepted CONNECT that keeps its place until its first message is probably
     * stored. A fleet's statuses all go to one shard, which the others could otherwise outrun.
     */
    private final Queue<Long> settling = new ArrayDeque<>(0);

    private long ticks;
    private volatile boolean backlogged;
    private volatile boolean overflowing;
    private boolean watching;

    /** The longest useful queue: as many CONNECTs as the last period of backlog has admitted. */
    private int queuedMax = Integer.MAX_VALUE;

    private int periodTicks;
    private int periodAdmitted;

    private int window;
    private int silentTicks;

    /** True if the shard answers nothing; a smaller window would only slow its recovery. */
    private boolean stalled;

    public ConnectAdmission(
            Loop loop, MessageLag lag, int window, long waitMillisMax, Consumer<C> admit) {
        this.loop = loop;

        this.lag = lag;
        this.window = window;
        this.windowMax = window;
        this.waitMillisMax = waitMillisMax;
        this.admit = admit;
    }

    /** The admission for one of that many shards. */
    public static <C extends Connect> ConnectAdmission<C> forOneOf(
            int shards, Loop loop, MessageLag lag, long connectMillis, Consumer<C> admit) {
        int window = Math.max(WINDOW_MIN, IN_FLIGHT_MAX / shards);
        // A rejected client queues again, so it waits as long as it can still get its CONNACK.
        return new ConnectAdmission<>(loop, lag, window, connectMillis * 9 / 10, admit);
    }

    @AnyThread
    public static int count(
            List<? extends ConnectAdmission<?>> admissions, Predicate<ConnectAdmission<?>> state) {
        int count = 0;
        for (ConnectAdmission<?> each : admissions) {
            count += state.test(each) ? 1 : 0;
        }
        return count;
    }

    public void offer(C connection) {
        if (queued.isEmpty() && hasRoom()) {
            start(connection);
            return;
        }
        // Logins that began before the overflow get some more room. A longer queue would admit each
        // CONNECT just as it times out.
        if (queued.size() >= 3L * queuedMax / 2
                && !stalled
                && !connection.channel().hasPipelined()) {
            reject(connection);
            return;
        }
        queued.put(connection, loop.schedule(waitMillisMax, () -> reject(connection)));
        publishState();
        watch();
    }

    /** Whether enough CONNECTs are queued to fill the window again. */
    @AnyThread
    public boolean isBacklogged() {
        return backlogged;
    }

    /** Whether a further CONNECT would probably wait too long, at the shard's recent rate. */
    @AnyThread
    public boolean isOverflowing() {
        return overflowing;
    }

    private boolean hasRoom() {
        return inFlight.size() < window
                && (settling.isEmpty() || inFlight.size() + settling.size() < windowMax / 2);
    }

    private void publishState() {
        backlogged = queued.size() >= window;
        overflowing = queued.size() >= queuedMax;
    }

    private void start(C connection) {
        if (!connection.channel().isOpen()) {
            return;
        }
        inFlight.add(connection);
        periodAdmitted += watching ? 1 : 0;
        connection.whenAnswered(() -> answered(connection));
        admit.accept(connection);
    }

    private void answered(C connection) {
        stalled &= !connection.isAttached();
        silentTicks = 0;
        if (!inFlight.remove(connection)) {
            return;
        }
        if (connection.isAttached() && lag.backlogMillis() > 0) {
            settling.add(ticks);
            watch();
        } else if (!queued.isEmpty()) {
            loop.execute(this::fillWindow);
        }
    }

    private void fillWindow() {
        while (hasRoom() && !queued.isEmpty()) {
            Map.Entry<C, Loop.Timer> next = queued.pollFirstEntry();
            next.getValue().cancel();
            start(next.getKey());
        }
        publishState();
    }

    private void watch() {
        if (watching) {
            return;
        }
        watching = true;
        Set<C> earlier = Set.copyOf(inFlight);
        loop.schedule(TICK_MILLIS, () -> tick(earlier));
    }

    private void tick(Set<C> earlier) {
        long backlogMillis = lag.backlogMillis();
        boolean overloaded = backlogMillis > 0 || lag.lagging();
        long settled = ++ticks - Math.min(backlogMillis, SETTLING_MILLIS_MAX) / TICK_MILLIS;
        while (!settling.isEmpty() && settling.element() <= settled) {
            settling.remove();
        }
        if (Collections.disjoint(inFlight, earlier)) {
            window = Math.min(windowMax, window + 1);
        } else if (++silentTicks < (overloaded ? SILENT_TICKS_LAGGING_MAX : SILENT_TICKS_MAX)) {
            window = stalled ? window : Math.max(WINDOW_MIN, window / 2);
        } else {
            silentTicks = 0;
            window = windowMax;
            stalled = true;
            inFlight.clear();
        }
        if (++periodTicks * TICK_MILLIS >= waitMillisMax / PERIODS_PER_WAIT) {
            beginPeriod(Math.max(windowMax, periodAdmitted));
        }
        fillWindow();
        watching = false;
        if (queued.isEmpty()) { // without a backlog, the rate shows only the demand
            beginPeriod(Integer.MAX_VALUE);
        }
        if (!queued.isEmpty() || window < windowMax || !settling.isEmpty()) {
            watch();
        }
    }

    private void beginPeriod(int queueLimit) {
        queuedMax = queueLimit;
        periodTicks = 0;
        periodAdmitted = 0;
    }

    private void reject(C connection) {
        queued.remove(connection);
        if (!connection.channel().canRetry()) {
            start(connection); // a rejection would lose its pipelined messages
            return;
        }
        connection
                .channel()
                .refused(
                        ReasonCode.SERVER_BUSY,
                        "too many clients are connecting at once; retry with backoff");
    }
}
