package io.carillon.check.nemesis;

import io.carillon.check.load.Brokers;
import io.carillon.check.nemesis.Fault.Link;
import io.carillon.compare.CompareException;
import io.carillon.nodes.Host;
import io.carillon.nodes.Lan;
import io.carillon.nodes.Lan.Loss;
import io.carillon.nodes.Node;
import io.carillon.nodes.Nodes;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies faults to the nodes that this program has started. */
public final class NodesTarget implements FaultTarget {
    /** Polling faster would take CPU time from a node that is recovering. */
    private static final int READY_POLL_MILLIS = 100;

    private final Nodes nodes;
    private final @Nullable Lan lan;
    private final List<Host> spares;
    private final Brokers brokers;
    private final @Nullable Path otherProgram;

    /**
     * Those nodes.
     *
     * @param lan that they are in; null if their network can't be cut
     * @param spares where more can run
     * @param brokers where clients learn of that one
     * @param otherProgram to go on with; null if there is none
     */
    public NodesTarget(
            Nodes nodes,
            @Nullable Lan lan,
            List<Host> spares,
            Brokers brokers,
            @Nullable Path otherProgram) {
        this.nodes = nodes;
        this.lan = lan;
        this.spares = List.copyOf(spares);
        this.brokers = brokers;
        this.otherProgram = otherProgram;
    }

    private Node node(int number) {
        return nodes.all().get(number);
    }

    @Override
    public void kill(int node) throws CompareException, InterruptedException {
        node(node).kill();
    }

    @Override
    public void pause(int node) throws CompareException, InterruptedException {
        node(node).pause();
    }

    @Override
    public void resume(int node) throws CompareException, InterruptedException {
        node(node).resume();
    }

    @Override
    public void terminate(int node) throws CompareException, InterruptedException {
        node(node).terminate();
    }

    @Override
    public void launch(int node) throws CompareException {
        node(node).launch();
    }

    @Override
    public void awaitReady(int node) throws CompareException, InterruptedException {
        node(node).awaitReady(READY_POLL_MILLIS);
    }

    @Override
    public void cut(List<Link> links) throws CompareException, InterruptedException {
        if (lan == null) {
            throw new CompareException("these nodes have no network of their own: " + nodes);
        }
        lan.dropPackets(
                links.stream()
                        .map(link -> new Loss(link.from(), link.to(), link.lostPercent()))
                        .toList());
    }

    @Override
    public void hangDisk(int node, boolean hangs) throws CompareException, InterruptedException {
        if (hangs) {
            node(node).disk().hang();
        } else {
            node(node).disk().resume();
        }
    }

    @Override
    public void fillDisk(int node) throws CompareException, InterruptedException {
        node(node).disk().fill();
    }

    @Override
    public void failDisk(int node) throws CompareException {
        node(node).disk().fail();
    }

    @Override
    public void repairDisk(int node) throws CompareException, InterruptedException {
        node(node).disk().repair();
    }

    @Override
    public void loseUnsynced(int node) throws CompareException, InterruptedException {
        node(node).disk().loseUnsynced();
    }

    @Override
    public void setClock(int node, long aheadMillis) throws CompareException {
        node(node).clock().set(aheadMillis);
    }

    @Override
    public void copyData(int node) throws CompareException, InterruptedException {
        node(node).copyData();
    }

    @Override
    public void restoreData(int node) throws CompareException, InterruptedException {
        node(node).restoreData();
    }

    @Override
    public void configure(int node, List<String> settings) {
        node(node).configure(settings);
    }

    @Override
    public void exchangeProgram(int node) throws CompareException {
        if (otherProgram == null) {
            throw new CompareException("there is no other program for " + nodes);
        }
        node(node).exchangeProgram(otherProgram);
    }

    @Override
    public void grow(int count) throws CompareException, InterruptedException {
        int before = nodes.all().size();
        nodes.grow(spares.subList(0, count - before));
        nodes.start();
        for (int number = before; number < count; number++) {
            brokers.add(number, node(number).mqtt());
        }
    }

    @Override
    public void join(int node) throws CompareException, InterruptedException {
        Node added = nodes.add(spares.getFirst());
        added.launch();
        added.awaitReady();
        brokers.add(node, added.mqtt());
    }

    @Override
    public void leave(int node) throws CompareException, InterruptedException {
        brokers.remove(node);
        Node leaving = node(node);
        leaving.leave();
        leaving.terminate();
        nodes.remove(leaving);
        for (Node each : nodes.all()) {
            each.awaitCounts(nodes.all().size());
        }
    }
}
