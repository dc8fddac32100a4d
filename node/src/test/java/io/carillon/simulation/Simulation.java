package io.carillon.simulation;

import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.SubscriptionOptions.RetainHandling;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of three nodes and its clients under everything at once; checks what was promised while
 * it goes, and the rest when all is healed.
 */
final class Simulation {
    static final int NODES = 3;
    private static final long START_MILLIS_MAX = 20_000;
    private static final long SETTLE_MILLIS_MAX = 60_000;
    private static final long REST_MILLIS = 4_000;
    private final World world;
    private final List<SimNode> nodes = new ArrayList<>();
    private final Net net;
    private final Membership membership;
    private final SharedMaps maps;
    private final Ledger ledger = new Ledger();
    private final Promises promises;
    private final Chaos chaos;
    private final ClientDriver crowd;
    private @Nullable StreamReaders streams;

    /**
     * The outcome of a run.
     *
     * @param trace a hash over all that was sent and when
     * @param bad broken promises; empty if all is well
     */
    record Outcome(
            long seed, long trace, int sent, long accepted, int disturbances, List<String> bad) {}

    private Simulation(long seed, Chaos.Strength strength) {
        this(seed, strength, NODES);
    }

    /** One of so many nodes, of which the first three found the cluster; nothing disturbs it. */
    Simulation(long seed, int count) {
        this(seed, Chaos.Strength.GENTLE, count);
    }

    private Simulation(long seed, Chaos.Strength strength, int count) {
        world = new World(seed);
        net = new Net(world, nodes, count);
        membership = new Membership(world, net, nodes);
        maps = new SharedMaps(world, net, nodes);
        chaos = new Chaos(world, net, membership, nodes, strength);
        crowd = new ClientDriver(world, ledger, nodes);
        promises = new Promises(world, ledger, crowd.clients());
        for (int i = 0; i < count; i++) {
            nodes.add(new SimNode(this, world, i));
        }
    }

    /** Runs so many seconds of chaos, then lets the cluster come to rest and checks it. */
    static Outcome run(long seed, int seconds, Chaos.Strength strength) {
        return run(seed, seconds, strength, false);
    }

    /** Streams are optional, because they change what a seed does. */
    static Outcome run(long seed, int seconds, Chaos.Strength strength, boolean withStreams) {
        Simulation simulation = new Simulation(seed, strength);
        if (withStreams) {
            simulation.streams = new StreamReaders(simulation.world, simulation.ledger);
            simulation.crowd.clients().addAll(simulation.streams.persistentReaders());
        }
        try {
            simulation.runAll(seconds);
        } catch (RuntimeException e) {
            simulation.world.bad("thrown: " + e);
            if (Log.isOn()) {
                e.printStackTrace();
            }
        }
        return new Outcome(
                seed,
                simulation.world.traced(),
                simulation.ledger.sent.size(),
                simulation.ledger.accepted(),
                simulation.chaos.count(),
                simulation.world.bad);
    }

    Net net() {
        return net;
    }

    /** All kinds of faults, for a test that brings its own load. */
    Chaos faults() {
        return new Chaos(world, net, membership, nodes, Chaos.Strength.ALL);
    }

    World world() {
        return world;
    }

    Ledger ledger() {
        return ledger;
    }

    List<SimNode> nodes() {
        return nodes;
    }

    void startFirstNodes() {
        nodes.subList(0, NODES).forEach(chaos::boot);
        membership.start();
    }

    /** Starts the first nodes, and waits until they are ready. */
    void found() {
        startFirstNodes();
        if (!passUntil(START_MILLIS_MAX, this::areUpReady)) {
            world.bad("liveness: the cluster is not founded: " + states());
        }
    }

    /** A ready cluster of that size, with the default connect timeout and its replicas spread. */
    static Simulation ofSize(long seed, int count) {
        return ofSize(seed, count, 0);
    }

    static Simulation ofSize(long seed, int count, long replaceAfterMillis) {
        Simulation simulation = new Simulation(seed, count);
        simulation.world.connectMillis = 10_000;
        simulation.world.replaceAfterMillis = replaceAfterMillis;
        simulation.found();
        simulation.nodes.forEach(simulation::boot);
        simulation.await("all nodes are ready", SETTLE_MILLIS_MAX, simulation::allReady);
        simulation.pass(count > NODES ? 2 * REST_MILLIS : 0);
        return simulation;
    }

    void await(String what, long millisMax, Condition condition) {
        if (!passUntil(millisMax, condition)) {
            List<String> unready =
                    nodes.stream()
                            .filter(node -> !node.isReady())
                            .map(node -> node + ": " + node.obstacle())
                            .toList();
            throw new AssertionError("not within " + millisMax + " ms: " + what + "; " + unready);
        }
    }

    /** An MQTT 5 client that begins to connect, and then subscribes at QoS 1. */
    SimClient connect(SimNode node, String id, boolean persistent, String... filters) {
        List<Profile.Wish> wishes =
                Stream.of(filters)
                        .map(
                                filter ->
                                        new Profile.Wish(
                                                filter, QoS.AT_LEAST_ONCE, RetainHandling.NEVER))
                        .toList();
        long expirySeconds = persistent ? Profile.LASTING : 0;
        SimClient client =
                new SimClient(
                        world,
                        ledger,
                        new Profile(
                                id, MqttVersion.V5, expirySeconds, Profile.NO_WILL, wishes, false));
        client.connect(node, false);
        return client;
    }

    /** True if all nodes that run are ready. */
    boolean areUpReady() {
        return nodes.stream().filter(SimNode::isUp).allMatch(SimNode::isReady);
    }

    /** Starts a node again. */
    void boot(SimNode node) {
        chaos.boot(node);
    }

    SharedMaps maps() {
        return maps;
    }

    private void runAll(int seconds) {
        nodes.forEach(chaos::boot);
        membership.start();
        if (!passUntil(START_MILLIS_MAX, this::allReady)) {
            world.bad("liveness: the cluster is not founded: " + states());
            return;
        }
        // Who listens for good is there before anything is disturbed.
        if (!passUntil(START_MILLIS_MAX, crowd::areDurableSubscribed)) {
            world.bad("liveness: clients can't subscribe");
            return;
        }
        crowd.start(seconds * 1_000);
        pass(500);
        chaos.start();
        pass(seconds * 1_000L);
        chaos.stop();
        Log.say(world, "healed");
        pass(2_000);
        crowd.rest();
        if (!passUntil(SETTLE_MILLIS_MAX, this::allServed)) {
            world.bad("liveness: not all is served after a heal: " + states());
        }
        pass(REST_MILLIS);
        promises.checkConnected();
        crowd.partForAWhile();
        pass(REST_MILLIS);
        if (!passUntil(SETTLE_MILLIS_MAX, this::allServed)) {
            world.bad("liveness: not all are back after a while: " + states());
        }
        crowd.settle();
        pass(REST_MILLIS);
        if (!allServed()) {
            world.bad("liveness: not all stays served after a heal: " + states());
        }
        List<SimClient> witnesses = crowd.witnesses();
        if (streams != null) {
            streams.connectFreshReaders(nodes);
        }
        pass(REST_MILLIS);
        promises.checkAtEnd(witnesses);
        if (streams != null) {
            streams.checkAtEnd();
        }
        for (SimNode node : nodes) {
            if (!passUntil(
                    REST_MILLIS, () -> node.running().serving.dispatcher.unansweredBytes() == 0)) {
                world.bad(node + " waits for answers that do not come");
            }
            if (node.failures() > 0) {
                world.bad(
                        node
                                + " had "
                                + node.failures()
                                + " tasks that failed, or copies that differed");
            }
        }
    }

    boolean allReady() {
        return nodes.stream().allMatch(SimNode::isReady) && membership.isComplete();
    }

    private boolean allServed() {
        return allReady() && crowd.isServed();
    }

    private List<String> states() {
        List<String> states = new ArrayList<>();
        for (SimNode node : nodes) {
            states.add(node + (node.isReady() ? " ready" : " " + node.obstacle()));
        }
        states.addAll(crowd.waits());
        return states;
    }

    void pass(long millis) {
        passUntil(millis, () -> false);
    }

    interface Condition {
        boolean holds();
    }

    boolean passUntil(long millisMax, Condition condition) {
        for (long end = world.now() + millisMax; world.now() < end; ) {
            if (world.now() % 50 == 0 && condition.holds()) {
                return true;
            }
            step();
        }
        return condition.holds();
    }

    private void step() {
        world.runDue();
        net.run();
        nodes.forEach(SimNode::run);
        world.conns.removeIf(conn -> !conn.pump());
        if (world.now() % 10 == 0) {
            look();
        }
        world.tick(1);
    }

    private void look() {
        boolean allRun = nodes.stream().noneMatch(SimNode::isPaused);
        chaos.look(allReady());
        world.steady(allRun && net.isWhole() && membership.isComplete());
        world.quiet(allRun && chaos.isQuiet() && (chaos.isHarmless() || allReady()));
        promises.checkNow();
    }
}
