package io.carillon.nodes;

import io.carillon.bench.report.ProcessUsage;
import io.carillon.compare.CompareException;
import io.carillon.compare.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One node alone or several as a cluster, on empty data directories. */
public final class Nodes implements AutoCloseable {
    private static final int PEER_PORT = 5702;

    /** Limits are lifted as for the comparison with other brokers. */
    private static final List<String> LIMITS =
            List.of(
                    "mqtt.receiveMax=65535",
                    "mqtt.maxInflight=65535",
                    "mqtt.outbound.maxBytes=64MiB",
                    "mqtt.queue.maxMessages=100000000",
                    "mqtt.queue.maxBytes=1TiB");

    private final NodeSpec spec;
    private final List<String> limits;
    private final List<Node> all = new CopyOnWriteArrayList<>();

    /**
     * The program, folder, facilities and settings of nodes.
     *
     * @param program of the distribution
     * @param folder for data and logs, which is emptied
     * @param disks whether each gets a disk of its own
     * @param clocks whether each gets a clock of its own
     * @param settings each {@code key=value}
     */
    public record NodeSpec(
            Path program, Path folder, boolean disks, boolean clocks, List<String> settings) {}

    private Nodes(NodeSpec spec, List<String> limits) {
        this.limits = limits;
        this.spec = spec;
    }

    /**
     * Nodes that do not run yet.
     *
     * @param count one is alone, several are a cluster
     * @param more settings, each {@code key=value}
     */
    public static Nodes of(Project project, int count, String... more)
            throws CompareException, InterruptedException {
        Path folder = project.work().resolve("cluster");
        return of(
                new NodeSpec(project.carillon(), folder, false, false, List.of(more)),
                loopback(count));
    }

    /** So many hosts on the loopback interface. */
    public static List<Host> loopback(int count) {
        return Stream.iterate(1, i -> i + 1).limit(count).map(Host::loopback).toList();
    }

    /** A node at each of those hosts; none runs yet. */
    public static Nodes of(NodeSpec spec, List<Host> hosts)
            throws CompareException, InterruptedException {
        return create(spec, hosts, LIMITS);
    }

    /** The same, with the broker's default limits for queues and windows. */
    public static Nodes withDefaultLimits(NodeSpec spec, List<Host> hosts)
            throws CompareException, InterruptedException {
        return create(spec, hosts, List.of());
    }

    private static Nodes create(NodeSpec spec, List<Host> hosts, List<String> limits)
            throws CompareException, InterruptedException {
        empty(spec.folder());
        if (spec.clocks()) {
            ClockTrial.run(spec.folder().resolve("clock-trial"));
        }
        Nodes nodes = new Nodes(spec, limits);
        try {
            for (Host host : hosts) {
                nodes.add(host, hosts);
            }
            return nodes;
        } catch (CompareException | InterruptedException e) {
            nodes.close();
            throw e;
        }
    }

    /** One more node of a cluster, on an empty disk; it does not run yet. */
    public Node add(Host host) throws CompareException, InterruptedException {
        List<Host> seeds = new ArrayList<>(all.stream().map(Node::host).toList());
        seeds.add(host);
        return add(host, seeds);
    }

    /** A node that was alone, and does not run, is from now on in a cluster with new ones. */
    public void grow(List<Host> more) throws CompareException, InterruptedException {
        Node first = all.getFirst();
        List<Host> cluster = new ArrayList<>(List.of(first.host()));
        cluster.addAll(more);
        first.addSettings(inCluster(first.host(), cluster));
        for (Host host : more) {
            add(host, cluster);
        }
    }

    private static List<String> inCluster(Host host, List<Host> cluster) {
        return List.of(
                "cluster.enabled=true",
                "cluster.name=bench-" + ProcessHandle.current().pid(),
                "cluster.bind=" + host.member(),
                "cluster.peerBind=" + host.address() + ":" + PEER_PORT,
                "cluster.seeds="
                        + cluster.stream().map(Host::member).collect(Collectors.joining(",")),
                "cluster.size=" + cluster.size());
    }

    private Node add(Host host, List<Host> cluster) throws CompareException, InterruptedException {
        String name = "node-" + (all.size() + 1);
        List<String> settings = new ArrayList<>(limits);
        settings.add("node.name=" + name);
        if (cluster.size() > 1) {
            settings.addAll(inCluster(host, cluster));
        }
        settings.addAll(spec.settings());
        Path own = spec.folder().resolve(name);
        Clock clock = spec.clocks() ? Clock.create(own) : null;
        Disk disk = spec.disks() ? Disk.create(own) : null;
        Node node = new Node(spec.program(), host, own, settings, disk, clock);
        all.add(node);
        return node;
    }

    /** Takes the last one away with all that it has, but for its log. */
    public void remove(Node node) throws CompareException {
        all.remove(node);
        node.close();
        node.deleteData();
    }

    /** The same, running and ready. */
    public static Nodes start(Project project, int count, String... more)
            throws CompareException, InterruptedException {
        Nodes nodes = of(project, count, more);
        try {
            nodes.start();
            return nodes;
        } catch (CompareException | InterruptedException e) {
            nodes.close();
            throw e;
        }
    }

    /** Starts those that do not run, at once, and waits until all are ready. */
    public void start() throws CompareException, InterruptedException {
        for (Node node : all) {
            if (!node.isRunning()) {
                node.launch();
            }
        }
        for (Node node : all) {
            node.awaitReady();
        }
    }

    public List<Node> all() {
        return List.copyOf(all);
    }

    public List<Node> others(Node than) {
        return all.stream().filter(node -> node != than).toList();
    }

    public String addresses() {
        return all.stream().map(Node::hostAndPort).collect(Collectors.joining(","));
    }

    public String pids() {
        return all.stream().map(node -> Long.toString(node.pid())).collect(Collectors.joining(","));
    }

    public ProcessUsage usage() throws IOException {
        return ProcessUsage.of(all.stream().map(Node::pid).toList());
    }

    public void kill() throws CompareException, InterruptedException {
        for (Node node : all) {
            node.kill();
        }
    }

    @Override
    public void close() {
        all.forEach(Node::close);
    }

    static void empty(Path folder) throws CompareException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new CompareException(folder + " cannot be emptied: " + e.getMessage(), e);
        }
    }

    @Override
    public String toString() {
        return all.size() + " nodes in " + spec.folder();
    }
}
