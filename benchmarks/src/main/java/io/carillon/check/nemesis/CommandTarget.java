package io.carillon.check.nemesis;

import io.carillon.check.nemesis.Fault.Link;
import io.carillon.compare.CompareException;
import io.carillon.nodes.CommandNode;
import java.util.List;

/** Applies faults to any broker that {@code --command} starts. It is node 0, and the only one. */
public final class CommandTarget implements FaultTarget {
    private final CommandNode broker;

    public CommandTarget(CommandNode broker) {
        this.broker = broker;
    }

    @Override
    public void kill(int node) throws InterruptedException {
        broker.kill();
    }

    @Override
    public void pause(int node) throws CompareException, InterruptedException {
        broker.pause();
    }

    @Override
    public void resume(int node) throws CompareException, InterruptedException {
        broker.resume();
    }

    @Override
    public void terminate(int node) throws CompareException, InterruptedException {
        broker.terminate();
    }

    @Override
    public void launch(int node) throws CompareException {
        broker.launch();
    }

    @Override
    public void awaitReady(int node) throws CompareException, InterruptedException {
        broker.awaitReady();
    }

    @Override
    public void cut(List<Link> links) throws CompareException {
        throw unsupported("a network");
    }

    @Override
    public void hangDisk(int node, boolean hangs) throws CompareException {
        throw unsupported("a disk");
    }

    @Override
    public void fillDisk(int node) throws CompareException {
        throw unsupported("a disk");
    }

    @Override
    public void failDisk(int node) throws CompareException {
        throw unsupported("a disk");
    }

    @Override
    public void repairDisk(int node) throws CompareException {
        throw unsupported("a disk");
    }

    @Override
    public void loseUnsynced(int node) throws CompareException {
        throw unsupported("a disk");
    }

    private static CompareException unsupported(String of) {
        return new CompareException("a broker by --command has not " + of + " of its own");
    }
}
