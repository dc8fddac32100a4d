package io.carillon.sink;

import static io.carillon.sink.QueueLost.await;

import io.carillon.config.sink.SinkConfig;
import io.carillon.config.sink.WhenFull;
import io.carillon.loop.AnyThread;
import io.carillon.shard.SinkQueues;
import io.carillon.shard.api.SinkQueueInfo;
import io.carillon.shard.api.SinkSession;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All sinks of the configuration: keeps a pump running for each queue that this node leads. */
@AnyThread
public final class Sinks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.sink");
    private static final long LOOK_MILLIS = 250;
    private static final long FIRST_LOOKS_MILLIS = 50;
    private static final Duration STOP_TIME_MAX = Duration.ofSeconds(3);

    private record Running(SinkPump pump, Thread thread) {}

    private final List<SinkSetup> sinks;
    private final SinkQueues queues;
    private final SinkHost host;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CompletableFuture<Void> enrolled = new CompletableFuture<>();
    private final Thread watcher = Thread.ofVirtual().name("sinks").unstarted(this::watch);

    // The watcher's own.
    private final Map<String, Running> running = new HashMap<>();
    private final Set<String> warned = new HashSet<>();

    private Sinks(List<SinkSetup> sinks, SinkQueues queues, SinkHost host) {
        this.sinks = sinks;
        this.queues = queues;
        this.host = host;
    }

    /**
     * Starts them.
     *
     * @param statuses one for each, by name
     */
    public static Sinks start(
            Collection<SinkConfig> configs,
            Map<String, SinkStatus> statuses,
            SinkQueues queues,
            SinkHost host,
            InstantSource clock) {
        List<SinkSetup> setups =
                configs.stream()
                        .map(
                                config ->
                                        new SinkSetup(
                                                config,
                                                Objects.requireNonNull(statuses.get(config.name())),
                                                queues,
                                                host,
                                                clock))
                        .toList();
        Sinks sinks = new Sinks(setups, queues, host);
        sinks.watcher.start();
        return sinks;
    }

    /** Completes once all queues of all sinks are there, at whichever node; or after that time. */
    public CompletableFuture<Void> enrolled(long millisMax) {
        return enrolled.completeOnTimeout(null, millisMax, TimeUnit.MILLISECONDS);
    }

    private void watch() {
        try {
            do {
                look();
            } while (!closed.await(
                    enrolled.isDone() ? LOOK_MILLIS : FIRST_LOOKS_MILLIS, TimeUnit.MILLISECONDS));
            stopAll();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void look() throws InterruptedException {
        running.values().removeIf(each -> !each.thread().isAlive());
        try {
            List<SinkQueueInfo> here = await(queues.describe());
            Set<String> wanted = new HashSet<>();
            for (SinkSetup sink : sinks) {
                List<SinkQueueInfo> own =
                        here.stream()
                                .filter(each -> each.session().sink().equals(sink.name()))
                                .toList();
                sink.status().seen(own, sink.clock().millis());
                List<SinkSession> led = toPassOn(sink, own);
                sink.status().skips().retainOnly(led);
                for (SinkSession session : led) {
                    wanted.add(session.clientId());
                    Running current =
                            running.computeIfAbsent(session.clientId(), _ -> start(sink, session));
                    if (sink.status().skips().isPending(session)) {
                        current.pump().stop(); // its successor starts with the skip
                    }
                }
            }
            running.forEach(
                    (id, each) -> {
                        if (!wanted.contains(id)) {
                            each.pump().stop();
                        }
                    });
            if (!enrolled.isDone() && areAllThere(here)) {
                enrolled.complete(null);
            }
        } catch (QueueLost | RuntimeException e) {
            LOG.warn("the queues of sinks can't be looked at now: {}", e.toString());
        }
    }

    /** The sink's queues that are here, and those that are to be made here. */
    private List<SinkSession> toPassOn(SinkSetup sink, List<SinkQueueInfo> own)
            throws QueueLost, InterruptedException {
        Map<Integer, SinkSession> sessions = new TreeMap<>();
        boolean holdsBack = sink.config().whenFull() == WhenFull.SLOW;
        own.forEach(
                each ->
                        sessions.put(
                                each.session().index(), each.session().with(holdsBack, false)));
        int configured = sink.config().parallel();
        int parallel = own.isEmpty() ? configured : own.getFirst().session().parallel();
        if (parallel != configured && warned.add(sink.name())) {
            LOG.warn(
                    "sink {} keeps the {} queues that it began with, whatever sinks.{}.parallel says: give it a new name to begin with {}",
                    sink.name(),
                    parallel,
                    sink.name(),
                    configured);
        }
        for (int index = 0; index < parallel; index++) {
            if (!sessions.containsKey(index)
                    && await(queues.leads(SinkSession.clientId(sink.name(), index)))) {
                int count = own.isEmpty() && index > 0 ? firstQueuesCount(sink) : parallel;
                if (index < count) {
                    sessions.put(index, sink.newSession(index, count));
                }
            }
        }
        return List.copyOf(sessions.values());
    }

    /**
     * How many queues the sink has by its first one, which decides: nodes may be configured
     * otherwise by now. 0 while that is not found.
     */
    private int firstQueuesCount(SinkSetup sink) {
        return host.queuesElsewhere()
                .map(all -> all.getOrDefault(SinkSession.clientId(sink.name(), 0), 0))
                .orElse(sink.config().parallel());
    }

    private boolean areAllThere(List<SinkQueueInfo> here) {
        if (!running.values().stream().allMatch(each -> each.pump().isEnrolled())) {
            return false;
        }
        Map<String, Integer> all = new HashMap<>(host.queuesElsewhere().orElse(Map.of()));
        here.forEach(each -> all.put(each.session().clientId(), each.session().parallel()));
        return sinks.stream()
                .allMatch(
                        sink ->
                                IntStream.range(
                                                0,
                                                all.getOrDefault(
                                                        SinkSession.clientId(sink.name(), 0), 1))
                                        .allMatch(
                                                index ->
                                                        all.containsKey(
                                                                SinkSession.clientId(
                                                                        sink.name(), index))));
    }

    private static Running start(SinkSetup sink, SinkSession session) {
        SinkPump pump = new SinkPump(sink, session);
        SkipRequests.Request skip = sink.status().skips().poll(session);
        Runnable work =
                () -> {
                    if (skip != null) {
                        new Skipper(sink, session).run(skip);
                    }
                    pump.run();
                };
        return new Running(
                pump,
                Thread.ofPlatform()
                        .daemon()
                        .name("sink-" + sink.name() + "-" + session.index())
                        .start(work));
    }

    private void stopAll() throws InterruptedException {
        running.values().forEach(each -> each.pump().stop());
        for (Running each : running.values()) {
            each.thread().join();
        }
    }

    /** Lets what is being written be finished. Blocks, for a few seconds at most. */
    @Override
    public void close() {
        closed.countDown();
        try {
            var _ = watcher.join(STOP_TIME_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
