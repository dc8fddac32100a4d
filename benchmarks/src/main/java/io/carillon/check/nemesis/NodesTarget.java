package io.carillon.check.nemesis;

import io.carillon.check.load.Brokers;
import io.carillon.check.nemesis.Fault.Link;
import io.carillon.nodes.Nodes;
import io.carillon.testing.HarnessException;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Host;
import io.carillon.testing.cluster.Lan;
import io.carillon.testing.cluster.TableFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Applies faults to the nodes that this program has started. */
public final class NodesTarget implements FaultTarget {

    private final Nodes nodes;
    private final @Nullable Lan lan;
    private final @Nullable LinkProxies proxies;
    private final List<Host> spares;
    private final Brokers brokers;
    private final @Nullable Path otherProgram;
    private final Map<Integer, Path> formerPrograms = new ConcurrentHashMap<>();

    /**
     * Creates the target.
     *
     * @param lan the nodes' network; null if it cannot be cut
     * @param spares the hosts for further nodes
     * @param brokers where new nodes are registered for clients
     * @param otherProgram the program to upgrade to, or null
     */
    public NodesTarget(
            Nodes nodes,
            @Nullable Lan lan,
            @Nullable LinkProxies proxies,
            List<Host> spares,
            Brokers brokers,
            @Nullable Path otherProgram) {
        this.nodes = nodes;
        this.lan = lan;
        this.proxies = proxies;
        this.spares = List.copyOf(spares);
        this.brokers = brokers;
        this.otherProgram = otherProgram;
    }

    private ClusterNode node(int number) {
        return nodes.node(number);
    }

    @Override
    public void kill(int node) {
        node(node).kill();
    }

    @Override
    public void pause(int node) {
        node(node).process().pause();
    }

    @Override
    public void resume(int node) {
        node(node).process().resume();
    }

    @Override
    public void terminate(int node) {
        node(node).terminate();
    }

    @Override
    public void launch(int node) {
        node(node).launch();
    }

    @Override
    public void awaitReady(int node) {
        node(node).awaitReady();
    }

    @Override
    public void cut(List<Link> links) {
        if (lan == null) {
            throw new HarnessException("these nodes have no network of their own: " + nodes);
        }
        lan.dropPackets(
                links.stream()
                        .map(link -> new Lan.Loss(link.from(), link.to(), link.lostPercent()))
                        .toList());
    }

    @Override
    public void delayLinks(long millis) {
        Objects.requireNonNull(proxies, "the links have no proxies").delay(millis);
    }

    @Override
    public void hangDisk(int node, boolean hangs) {
        if (hangs) {
            node(node).disk().hang();
        } else {
            node(node).disk().resume();
        }
    }

    @Override
    public void fillDisk(int node) {
        node(node).disk().fill();
    }

    @Override
    public void freeDisk(int node) {
        node(node).disk().free();
    }

    @Override
    public void corruptTable(int number) {
        ClusterNode node = node(number);
        if (TableFiles.largest(node.dataDir()).isEmpty()) { // a start flushes the write-ahead log
            node.terminate();
            node.launch();
            node.awaitReady();
        }
        node.process().pause();
        Path table;
        try {
            table = TableFiles.corruptLargest(node.dataDir());
        } finally {
            node.process().resume();
        }
        Path quarantine = node.dataDir().resolve("corrupt");
        node.await(
                "it found the corruption", () -> !Files.exists(table) || Files.exists(quarantine));
        node.await("it was rebuilt", () -> !Files.exists(quarantine));
        node.awaitReady();
    }

    @Override
    public void failDisk(int node) {
        node(node).disk().fail();
    }

    @Override
    public void repairDisk(int node) {
        node(node).disk().repair();
    }

    @Override
    public void loseUnsynced(int node) {
        node(node).disk().loseUnsynced();
    }

    @Override
    public void setClock(int node, long aheadMillis) {
        node(node).clock().set(Duration.ofMillis(aheadMillis));
    }

    @Override
    public void copyData(int node) {
        node(node).copyData(nodes.backupOf(node));
    }

    @Override
    public void restoreData(int node) {
        node(node).replaceDisk(nodes.backupOf(node));
    }

    @Override
    public void configure(int node, List<String> settings) {
        node(node).configure(settings);
    }

    @Override
    public void exchangeProgram(int node) {
        if (otherProgram == null) {
            throw new HarnessException("there is no other program for " + nodes);
        }
        Path former = formerPrograms.put(node, node(node).program());
        node(node).exchangeProgram(former == null ? otherProgram : former);
    }

    @Override
    public void grow(int count) {
        int before = nodes.size();
        nodes.grow(spares.subList(0, count - before));
        nodes.start();
        for (int number = before; number < count; number++) {
            brokers.add(number, node(number).mqtt());
        }
    }

    @Override
    public void join(int node) {
        ClusterNode added = nodes.add(spares.getFirst(), nodes.size() + 1);
        added.launch();
        added.awaitReady();
        brokers.add(node, added.mqtt());
    }

    @Override
    public void leave(int node) {
        brokers.remove(node);
        ClusterNode leaving = node(node);
        leaving.leave();
        leaving.terminate();
        nodes.remove(leaving);
        for (ClusterNode each : nodes.nodes()) {
            each.await(
                    "it expected " + nodes.size() + " nodes",
                    () -> each.metricOrZero("carillon_cluster_nodes_expected") == nodes.size());
        }
    }
}
