package io.carillon.simulation.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.auth.Access;
import io.carillon.auth.AuthResult;
import io.carillon.auth.Authorizer;
import io.carillon.auth.Grant;
import io.carillon.auth.Identity;
import io.carillon.auth.Login;
import io.carillon.config.node.WorkQueueConfig;
import io.carillon.config.node.WorkQueueConfig.Retry;
import io.carillon.config.node.WorkQueueConfig.Strategy;
import io.carillon.config.node.WorkQueueConfig.WhenFull;
import io.carillon.config.node.WorkQueueConfig.Workers;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.session.PublishOutcome;
import io.carillon.session.QueueLimits;
import io.carillon.shard.DeadLetterQueues;
import io.carillon.shard.Shards;
import io.carillon.shard.api.DeclaredQueues;
import io.carillon.shard.api.DelaySettings;
import io.carillon.shard.api.InternalQueues;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.PublishRights;
import io.carillon.shard.api.SessionLimits;
import io.carillon.shard.api.ShardFeatures;
import io.carillon.shard.api.ShardSettings;
import io.carillon.shard.api.SharedSettings;
import io.carillon.shard.api.WorkQueueSpec;
import io.carillon.shard.api.WorkQueueStatus;
import io.carillon.simulation.NodeSetup;
import io.carillon.simulation.Serving;
import io.carillon.simulation.Testbed;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Simulated nodes with the work queues {@code q} and {@code r}. A job's payload begins with its
 * number.
 */
final class Bench {
    // The settings of q, applied by start and declare.
    Strategy strategy = Strategy.ROUND_ROBIN;
    int inflight = 64;
    long timeoutMillis = 300_000;
    int deliveries = 5;
    int capacity = 100_000;
    Retry retry = new Retry(0, 300_000);
    WhenFull whenFull = WhenFull.REJECT;
    Workers allowed;

    Testbed nodes;
    long stepMillis = 2;
    final List<SimWorker> workers = new ArrayList<>();
    final List<Integer> finished = new ArrayList<>();
    final List<PublishOutcome> outcomes = new ArrayList<>();
    private final DeclaredQueues declared = DeclaredQueues.of();
    private final Acl acl = new Acl();
    private int published;

    /** Grants every subscription, and filters deliveries to the user {@code guest}. */
    private static final class Acl implements Authorizer {
        String guestPrefix = "nothing";
        long generation;

        @Override
        public boolean mayPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
            return true;
        }

        @Override
        public boolean maySubscribe(Identity identity, TopicFilter filter, QoS qos) {
            return true;
        }

        @Override
        public boolean mayReceive(Identity identity, Topic topic) {
            return !"guest".equals(identity.userName()) || topic.name().startsWith(guestPrefix);
        }

        @Override
        public boolean filtersDeliveries(Identity identity) {
            return true;
        }

        @Override
        public long generation() {
            return generation;
        }
    }

    void start(boolean clustered) {
        declare();
        QueueLimits limits = new QueueLimits(1_000, 1 << 20, false, 64);
        ShardSettings shards =
                new ShardSettings(
                        limits,
                        true,
                        100,
                        100,
                        1 << 20,
                        100_000,
                        clustered ? 3_000 : 0,
                        InternalQueues.of(Map.of()),
                        2 << 20,
                        new SessionLimits(
                                Long.MAX_VALUE, 0, 65_535, false, () -> 0, 1, Long.MAX_VALUE),
                        new ShardFeatures(
                                DelaySettings.OFF,
                                () -> false,
                                false,
                                SharedSettings.OFF,
                                declared));
        Access access =
                new Access((login, answer) -> answer.accept(authenticate(login)), List.of(), acl);
        nodes =
                Testbed.start(
                        1, new NodeSetup(shards, limits, 1 << 24, access, PublishRights.UNCHANGED));
        await(nodes::isReady);
        run(clustered ? 3_000 : 100);
    }

    /** The client {@code app-1} is the user {@code app} in the group {@code apps}. */
    private static AuthResult.Accepted authenticate(Login login) {
        String user = login.clientId().split("-", 2)[0];
        return new AuthResult.Accepted(
                Identity.of(user, login, new Grant(Set.of(user + "s"), null, null, null)));
    }

    void declare() {
        declared.replace(
                Stream.of(
                                new WorkQueueConfig(
                                        "q",
                                        "q/#",
                                        strategy,
                                        inflight,
                                        timeoutMillis,
                                        deliveries,
                                        capacity,
                                        1 << 30,
                                        retry,
                                        whenFull,
                                        allowed),
                                new WorkQueueConfig(
                                        "r",
                                        "r/#",
                                        strategy,
                                        inflight,
                                        300_000,
                                        deliveries,
                                        capacity,
                                        1 << 30,
                                        retry,
                                        whenFull,
                                        null))
                        .map(
                                each ->
                                        WorkQueueSpec.of(
                                                each, id -> Shards.number(id, Testbed.SHARDS)))
                        .toList());
    }

    void allowGuests(String prefix) {
        acl.guestPrefix = prefix;
        acl.generation++;
    }

    long now() {
        return nodes.clock().millis();
    }

    int leader() {
        return nodes.leaderOf(declared.all().getFirst().shard());
    }

    void transferLeader() {
        int next = (leader() + 1) % nodes.size();
        nodes.transfer(declared.all().getFirst().shard(), next);
        await(() -> leader() == next);
    }

    void failOver() {
        int node = leader();
        nodes.crash(node);
        run(nodes.size() == 1 ? 100 : 6_000);
        nodes.restart(node);
        await(() -> nodes.isReady() && leader() >= 0);
    }

    SimWorker worker() {
        return worker("app");
    }

    SimWorker worker(String user) {
        workers.add(new SimWorker(this, user, workers.size()));
        return workers.getLast();
    }

    List<SimWorker> workers(int count, long jobMillis) {
        return IntStream.range(0, count).mapToObj(_ -> worker().taking(jobMillis)).toList();
    }

    /** Publishes to q, in turn from so many topics and publishers. */
    void publish(int count, int keys, int bytes) {
        for (int i = 0; i < count; i++) {
            offer("q/" + published % keys, bytes, Message.NEVER);
            if (i % Math.min(500, 1_000_000 / bytes) == 0 || i == count - 1) {
                await(() -> outcomes.size() == published);
            }
        }
        assertTrue(outcomes.stream().allMatch(PublishOutcome::isSuccess));
    }

    void publish(int count) {
        publish(count, 1, 4);
    }

    void offer(String topic, int bytes, long expiresAtMillis) {
        byte[] payload = ByteBuffer.allocate(bytes).putInt(published++).array();
        Message message =
                new Message(Topic.of(topic), payload, MessageProperties.NONE, expiresAtMillis);
        Serving node = nodes.node(leader());
        node.later(
                () ->
                        node.broker
                                .router()
                                .publish(
                                        new Publication(message, QoS.AT_LEAST_ONCE, false, topic),
                                        node.broker.topics().match(message.topic()),
                                        outcomes::add));
    }

    WorkQueueStatus status() {
        run(1_100);
        return nodes.node(leader()).shards.metrics().workQueues.get("q");
    }

    List<Integer> deadLetters() {
        run(100);
        return call(letters -> letters.read("$queue/q", 0, 100)).stream()
                .map(letter -> numberOf(letter.rejected().message()))
                .sorted()
                .toList();
    }

    <T> T call(Function<DeadLetterQueues, CompletableFuture<T>> request) {
        CompletableFuture<T> result =
                request.apply(new DeadLetterQueues(nodes.node(leader()).shards));
        await(result::isDone);
        return result.join();
    }

    static int numberOf(Message job) {
        return ByteBuffer.wrap(job.payload()).getInt();
    }

    void run(long millis) {
        long end = now() + millis;
        await(() -> now() >= end);
    }

    void awaitFinished(int count) {
        await(() -> finished.size() >= count);
    }

    void await(BooleanSupplier condition) {
        long end = now() + 120_000;
        while (!condition.getAsBoolean()) {
            assertTrue(now() < end, () -> "timed out with " + finished.size() + " jobs finished");
            workers.forEach(SimWorker::poll);
            nodes.step(stepMillis);
        }
        assertEquals(0, nodes.failures());
    }
}
