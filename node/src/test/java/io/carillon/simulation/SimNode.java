package io.carillon.simulation;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.replication.raft.RaftLog;
import io.carillon.cluster.replication.raft.group.ReplicaStats;
import io.carillon.loop.ManualLoop;
import io.carillon.metrics.BrokerMetrics;
import io.carillon.metrics.Metric;
import io.carillon.node.cluster.ClusterCore;
import io.carillon.shard.store.Spaces;
import io.carillon.storage.Space;
import io.carillon.storage.memory.MemoryStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A node: a disk that stays, and what runs on it until it crashes. */
final class SimNode {
    final int number;
    private final Simulation simulation;
    private final World world;
    private MemoryStore disk = new MemoryStore(spaces());

    /** How many nodes it was last told to be there. */
    int seen;

    private int boot;
    private @Nullable Running running;
    private boolean stopping;
    private long pausedUntil;
    private long diskHangsUntil;
    private boolean syncUnderWay;
    private long failuresBefore;
    private @Nullable String obstacle = "not started";
    private int lapses;
    private long clockOffsetMillis;
    private long takenForReadyUntil;

    SimNode(Simulation simulation, World world, int number) {
        this.simulation = simulation;
        this.world = world;
        this.number = number;
    }

    private static List<Space> spaces() {
        List<Space> spaces = new ArrayList<>(Spaces.all());
        spaces.add(RaftLog.SPACE);
        spaces.add(ClusterCore.SPACE);
        return spaces;
    }

    NodeId id() {
        return new NodeId("n" + number);
    }

    int boot() {
        return boot;
    }

    boolean isUp() {
        return running != null;
    }

    boolean isUp(int ofBoot) {
        return isUp() && boot == ofBoot;
    }

    boolean isPaused() {
        return world.now() < pausedUntil;
    }

    boolean isReady() {
        return isUp() && obstacle == null;
    }

    @Nullable String obstacle() {
        return obstacle;
    }

    /** What runs now. */
    Running running() {
        return Objects.requireNonNull(running, "the node is down");
    }

    ManualLoop loop() {
        return running().loop;
    }

    String incarnationName() {
        return this + "/" + boot;
    }

    void start() {
        boot++;
        obstacle = "starting";
        syncUnderWay = false;
        running = new Running(this, simulation, world, disk);
        Log.say(world, this + " starts");
    }

    void readiness(@Nullable String reason) {
        Log.say(world, this + (reason == null ? " is ready" : " not ready: " + reason));
        if (obstacle == null && reason != null) {
            lapses++;
            takenForReadyUntil = world.now() + NodeSettings.NOTICE_MILLIS;
        }
        obstacle = reason;
    }

    /** How often it was ready and ceased to be, without a crash. */
    int lapses() {
        return lapses;
    }

    void pause(long millis) {
        pausedUntil = world.now() + millis;
    }

    /** Sets the time of day a second forward, which ends the lease. */
    void jumpClock() {
        clockOffsetMillis += 1_000;
    }

    Instant timeOfDay() {
        return world.clock.instant().plusMillis(clockOffsetMillis);
    }

    void hangDisk(long millis) {
        diskHangsUntil = world.now() + millis;
    }

    /** The process dies; some of what was not synced is lost. */
    void crash() {
        Log.say(world, this + " crashes");
        failuresBefore = failures();
        int before = boot;
        running = null;
        obstacle = "down";
        disk = disk.crash(world.upTo(disk.unsyncedBatches() + 1));
        pausedUntil = 0;
        diskHangsUntil = 0;
        simulation.net().dead(this, before);
    }

    /**
     * Whether a load balancer sends clients here: it is told that the node stops, and notices late
     * that it is not ready.
     */
    boolean takesClients() {
        return !stopping && (isReady() || isUp() && world.now() < takenForReadyUntil);
    }

    boolean holds(int shard) {
        return replica(shard).isPresent();
    }

    boolean leads(int shard) {
        return replica(shard).filter(each -> each.role() == ReplicaStats.Role.LEADER).isPresent();
    }

    private Optional<ReplicaStats> replica(int shard) {
        return running().log.replicas().stream()
                .filter(each -> each.shard().number() == shard)
                .findAny();
    }

    /** SUBACK barriers of this start that ended by their timer. */
    long routeTimeouts() {
        BrokerMetrics.Builder metrics = BrokerMetrics.builder();
        running().core.figures().count(metrics);
        return metrics.build().value(Metric.ROUTE_TIMEOUTS);
    }

    long reattachTimeouts() {
        return running().serving.metrics.reattachTimeouts.sum();
    }

    int replicas() {
        return running().log.replicas().size();
    }

    /** As after SIGTERM: hands on what it leads, sends its clients away, leaves, and ends. */
    void stop() {
        stopping = true;
        Running now = running();
        now.loop.execute(
                () ->
                        now.core
                                .drain()
                                .whenComplete(
                                        (report, _) -> {
                                            Log.say(world, this + " has drained " + report);
                                            now.serving.sendAway("it stops", Integer.MAX_VALUE);
                                            world.in(20, () -> now.loop.execute(this::leave));
                                        }));
    }

    private void leave() {
        running()
                .core
                .leave()
                .whenComplete(
                        (_, _) ->
                                world.in(
                                        5,
                                        () -> {
                                            Log.say(world, this + " has left");
                                            failuresBefore = failures();
                                            running = null;
                                            stopping = false;
                                            obstacle = "down";
                                            simulation.net().dead(this, boot);
                                        }));
    }

    /** Tasks that threw and copies that differed, since the beginning. */
    long failures() {
        return failuresBefore + (running == null ? 0 : running.failures());
    }

    /** Some turns, unless it is down or paused. */
    void run() {
        if (running == null || isPaused()) {
            return;
        }
        running.runTurns();
        sync(running.committer);
    }

    private void sync(ManualLoop committer) {
        if (committer.pending() > 0 && !syncUnderWay) {
            syncUnderWay = true;
            int of = boot;
            long millis = 1 + world.upTo(world.chance(5) ? 60 : 3);
            world.in(
                    millis + Math.max(0, diskHangsUntil - world.now()),
                    () -> {
                        if (isUp(of)) {
                            syncUnderWay = false;
                            committer.runUntilIdle();
                        }
                    });
        }
    }

    @Override
    public String toString() {
        return "n" + number;
    }
}
