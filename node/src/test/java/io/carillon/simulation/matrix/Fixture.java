package io.carillon.simulation.matrix;

import io.carillon.auth.acl.RuleSpec;
import io.carillon.auth.stored.StoredUser;
import io.carillon.loop.ManualLoop;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.Topic;
import io.carillon.node.core.Core;
import io.carillon.shard.Shards;
import io.carillon.shard.api.Provenance;
import io.carillon.shard.api.ShardMetrics;
import io.carillon.simulation.Testbed;
import io.carillon.simulation.world.SimOperator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The nodes and clients of one cell, and their virtual time. */
final class Fixture {
    static final String PUBLISHER = "publisher";
    static final String RECEIVER = "receiver";

    /** A user whose queues are small and protected in every cell. */
    static final String BACKEND = "backend";

    /** Topics that only bystanders subscribe to. */
    static final String UNRELATED = "unrelated/";

    /** Topics that a denied receiver may still read. */
    static final String PERMITTED = "permitted/";

    private static final boolean TRACE = Boolean.getBoolean("carillon.trace");
    private static final long STEP_MILLIS = 10;
    private static final long TIMEOUT_MILLIS = 45_000;

    final Cell cell;
    final Testbed nodes;
    final Instant started;

    final int shard;

    /** The node of the publishers, which at first does not lead that shard in a cluster. */
    final int home;

    /** The shard of the publishers' sessions, which their node leads if it leads any. */
    final int homeShard;

    /** The node of the subscribers: in a cluster, the third one. */
    final int subscriberNode;

    /** Healthy subscribers: one in the receiver's shard, and one in another. */
    final List<ScriptedClient> bystanders = new ArrayList<>();

    /** Whether new connections get presence events. */
    boolean presence;

    private final List<Runnable> actors = new ArrayList<>();
    private final List<Core> crashed = new ArrayList<>();
    private final ManualLoop timers = new ManualLoop("clients");
    private int lastId;

    Fixture(Cell cell, long seed) {
        this.cell = cell;
        nodes =
                new Testbed(
                        seed,
                        cell.clustered(),
                        CellSettings.of(cell),
                        node -> node.tune(new CellTuning(cell, () -> presence)));
        started = nodes.clock().instant();
        shard = CellSettings.receiverShard(cell.receiver());
        awaitReady();
        home = (nodes.leaderOf(shard) + 1) % nodes.size();
        homeShard =
                IntStream.range(0, Testbed.SHARDS)
                        .filter(each -> each != shard && nodes.leaderOf(each) == home)
                        .findFirst()
                        .orElse(shard + 1);
        subscriberNode = (home + 1) % nodes.size();
        for (int i = 0; i < 2; i++) {
            ScriptedClient bystander = client(id("bystander", shard + i), subscriberNode);
            bystander.subscribe(UNRELATED + "+");
            bystanders.add(bystander);
        }
    }

    Message message(String topic) {
        Message message = Message.of(Topic.of(topic), new byte[CellSettings.payloadBytes(cell)]);
        return cell.hasProvenance()
                ? message.with(MessageProperties.NONE.plus(Provenance.USER, "forged"))
                : message;
    }

    /** A new client ID of that user in that shard. */
    String id(String user, int inShard) {
        String id;
        do {
            id = user + "-" + ++lastId;
        } while (CellSettings.shardOf(id) != inShard % Testbed.SHARDS);
        return id;
    }

    /** A client that connects at the next step. */
    ScriptedClient client(String id, int node) {
        ScriptedClient client = new ScriptedClient(this, id, node);
        everyStep(client::poll);
        return client;
    }

    ScriptedClient publisher() {
        return client(id(PUBLISHER, homeShard), home);
    }

    void subscribeBystanders() {
        bystanders.forEach(each -> each.subscribe(cell.entry().filter()));
        awaitIdle(bystanders);
    }

    /** Publishes a range of messages before the condition begins. */
    List<Outgoing> store(String prefix, int from, int to, boolean retain) {
        ScriptedClient publisher = publisher();
        List<Outgoing> messages =
                IntStream.range(from, to)
                        .mapToObj(
                                i ->
                                        publisher.publish(
                                                message(prefix + i), cell.entry().qos, retain))
                        .toList();
        await(
                "the initial messages are accepted",
                () -> publisher.isIdle() && messages.stream().allMatch(Outgoing::isAccepted));
        return messages;
    }

    /** Revokes a user's permission for the topics under test. */
    void deny(String user) {
        // Once any ACL rule exists, reading a stream needs a rule too.
        finish(
                nodes.operator()
                        .putGlobalRules(
                                List.of(
                                        SimOperator.rule(
                                                true, "subscribe", List.of("$stream/#")))));
        List<String> topics =
                List.of("data/#", "spBv1.0/#", "$sparkplug/#", "$SYS/presence/#", "$stream/#");
        setRules(user, List.of(SimOperator.rule(false, "all", topics)));
    }

    void setRules(String user, List<RuleSpec> rules) {
        finish(nodes.operator().putUser(user, StoredUser.EMPTY.withRules(rules)));
        run(200); // each node reads the changed user again
    }

    <T> T finish(CompletableFuture<T> call) {
        await("the call completes", call::isDone);
        return call.join();
    }

    /** The shards of the node that leads that shard; null during an election. */
    @Nullable Shards leader(int ofShard) {
        int node = nodes.leaderOf(ofShard);
        return node < 0 ? null : nodes.node(node).shards();
    }

    /** Calls a shard's leader, and retries after a failure as an operator would. */
    <T> T call(int onShard, Function<Shards, CompletableFuture<T>> request) {
        for (int attempt = 1; ; attempt++) {
            await("the shard has a leader", () -> leader(onShard) != null);
            CompletableFuture<T> response = request.apply(leader(onShard));
            await("the leader responds", response::isDone);
            if (!response.isCompletedExceptionally() || attempt == 10) {
                return response.join();
            }
            run(200);
        }
    }

    /** Frees or fills the disks of all nodes. */
    void allowGrowth(boolean allowed) {
        running().forEach(node -> node.shards().diskSpace().allowGrowth(allowed));
        if (!allowed) {
            await(
                    "the nodes know of each other's disks",
                    () -> running().noneMatch(node -> node.shards().diskSpace().mayGrow(shard)));
        }
    }

    Stream<Core> running() {
        return IntStream.range(0, nodes.size()).mapToObj(nodes::node).filter(Objects::nonNull);
    }

    long gauge(ToLongFunction<ShardMetrics> metric) {
        return running().map(node -> node.shards().metrics()).mapToLong(metric).sum();
    }

    /** The sum over all nodes, including their earlier starts. */
    long counter(ToLongFunction<Core> metric) {
        return Stream.concat(running(), crashed.stream()).mapToLong(metric).sum();
    }

    void crash(int node) {
        trace("crash of node", node);
        crashed.add(nodes.node(node));
        nodes.crash(node);
    }

    long now() {
        return nodes.clock().millis();
    }

    void everyStep(Runnable actor) {
        actors.add(actor);
    }

    void schedule(long millis, Runnable task) {
        timers.schedule(millis, task);
    }

    void step() {
        timers.advanceMillis(STEP_MILLIS);
        actors.forEach(Runnable::run);
        nodes.step(STEP_MILLIS);
    }

    void run(long millis) {
        runUntil(millis, () -> false);
    }

    boolean runUntil(long millis, BooleanSupplier done) {
        for (long end = now() + millis; now() < end && !done.getAsBoolean(); ) {
            step();
        }
        return done.getAsBoolean();
    }

    void await(String expectation, BooleanSupplier done) {
        awaitNone(() -> done.getAsBoolean() ? null : "timed out waiting until " + expectation);
    }

    /** Runs until the check returns null, or fails with the violation that it returns. */
    void awaitNone(Supplier<@Nullable String> violation) {
        if (!runUntil(TIMEOUT_MILLIS, () -> violation.get() == null)) {
            throw new AssertionError(violation.get());
        }
    }

    void awaitIdle(List<ScriptedClient> clients) {
        await(clients + " are served", () -> clients.stream().allMatch(ScriptedClient::isIdle));
    }

    void awaitReady() {
        await(
                "the nodes are ready",
                () ->
                        nodes.isReady()
                                && IntStream.range(0, Testbed.SHARDS)
                                        .allMatch(each -> nodes.leaderOf(each) >= 0));
    }

    void trace(Object subject, Object event) {
        if (TRACE) {
            System.out.println(now() + " " + subject + ": " + event);
        }
    }
}
