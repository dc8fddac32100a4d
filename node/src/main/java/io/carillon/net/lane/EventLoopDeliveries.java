package io.carillon.net.lane;

import io.carillon.loop.AnyThread;
import io.carillon.session.Watcher;
import io.carillon.shard.DeliveryLoop;
import io.carillon.timing.Durations;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The lanes of all event loops; the place in the list is the lane's index. */
@AnyThread
public final class EventLoopDeliveries {
    private final List<EventLoopDelivery> lanes;
    private volatile boolean refusing;
    private volatile boolean pausing;

    public EventLoopDeliveries(List<EventLoopDelivery> lanes) {
        this.lanes = List.copyOf(lanes);
    }

    /**
     * The lanes of the loops that serve the connections.
     *
     * @param inboxBytesMax what may wait per loop until publishers pause
     */
    public static EventLoopDeliveries of(EventLoopGroup group, long inboxBytesMax) {
        List<EventLoopDelivery> lanes = new ArrayList<>();
        List<EventExecutor> loops = new ArrayList<>();
        group.forEach(loops::add);
        for (EventExecutor loop : loops) {
            LoopMemory memory = LoopMemory.ofProcess(loops.size());
            lanes.add(new EventLoopDelivery(lanes.size(), (EventLoop) loop, inboxBytesMax, memory));
        }
        return new EventLoopDeliveries(lanes);
    }

    /** As the router wants them. */
    public List<DeliveryLoop> lanes() {
        return List.copyOf(lanes);
    }

    /** The sum over all loops. */
    public long count(NetCount count) {
        long sum = 0;
        for (EventLoopDelivery lane : lanes) {
            sum += lane.counts().get(count);
        }
        return sum;
    }

    /** How long the slowest loop takes to get to a task, in nanoseconds. */
    public CompletableFuture<Long> delayNanos() {
        long asked = System.nanoTime();
        CompletableFuture<Long> slowest = CompletableFuture.completedFuture(0L);
        for (EventLoopDelivery lane : lanes) {
            slowest =
                    slowest.thenCombine(
                            CompletableFuture.supplyAsync(
                                    () -> System.nanoTime() - asked, lane.loop()),
                            Math::max);
        }
        return slowest;
    }

    /** From now on this one hears of all packets, or nobody. */
    public void watch(@Nullable Watcher watcher) {
        lanes.forEach(lane -> lane.watch(watcher));
    }

    /** Packets of that kind from clients. */
    public long received(PacketCounts.Kind kind) {
        return lanes.stream().mapToLong(lane -> lane.received().get(kind)).sum();
    }

    /** Packets of that kind to clients. */
    public long sent(PacketCounts.Kind kind) {
        return lanes.stream().mapToLong(lane -> lane.sent().get(kind)).sum();
    }

    /** Bytes of payload from clients. */
    public long payloadBytesReceived() {
        return lanes.stream().mapToLong(lane -> lane.received().payloadBytes()).sum();
    }

    /** Bytes of payload to clients. */
    public long payloadBytesSent() {
        return lanes.stream().mapToLong(lane -> lane.sent().payloadBytes()).sum();
    }

    /** From a message's arrival until it is written to a subscriber of this node. */
    public List<Durations> deliveries() {
        return lanes.stream().map(lane -> lane.latencies().deliveries()).toList();
    }

    /** From the arrival of a QoS 1 or 2 message until it is acknowledged. */
    public List<Durations> acknowledgements() {
        return lanes.stream().map(lane -> lane.latencies().acknowledgements()).toList();
    }

    /** The lane of a loop of the group. */
    public EventLoopDelivery of(EventLoop loop) {
        for (EventLoopDelivery lane : lanes) {
            if (lane.loop().equals(loop)) {
                return lane;
            }
        }
        throw new IllegalArgumentException(loop + " serves no connections");
    }

    /** From now on clients are refused, or not, and publishers pause, or don't. */
    public void relieve(boolean refuseClients, boolean pausePublishers) {
        refusing = refuseClients;
        pausing = pausePublishers;
    }

    /** True while nobody should be let in: the node has too much to do. */
    public boolean refusesClients() {
        return refusing;
    }

    /** True while publishers should pause: some loop cannot follow, or the node as a whole. */
    public boolean congested() {
        if (pausing) {
            return true;
        }
        for (EventLoopDelivery lane : lanes) {
            if (lane.congested()) {
                return true;
            }
        }
        return false;
    }
}
