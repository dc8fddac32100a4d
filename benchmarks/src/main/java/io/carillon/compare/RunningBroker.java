package io.carillon.compare;

import io.carillon.testing.HarnessException;
import io.carillon.testing.ManagedProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A broker's process that accepts connections. */
record RunningBroker(Broker broker, ManagedProcess process) implements AutoCloseable {
    /** Starts the nodes of a broker and waits until they are ready. */
    static List<RunningBroker> start(List<Broker> nodes) {
        List<RunningBroker> all = new ArrayList<>();
        try {
            for (Broker node : nodes) {
                ProcessBuilder builder =
                        new ProcessBuilder(node.command()).directory(node.folder().toFile());
                Path log = node.folder().resolve("output.log");
                all.add(new RunningBroker(node, new ManagedProcess(node.name(), builder, log)));
            }
            for (RunningBroker each : all) {
                if (each.broker.name().equals(NatsSetup.NAME)) {
                    NatsSetup.awaitReady(each);
                } else if (nodes.size() > 1) {
                    // A cluster node listens before it serves.
                    each.process.awaitOutput("carillon ready");
                } else {
                    each.process.awaitListening(each.broker.port());
                }
            }
            return all;
        } catch (RuntimeException e) {
            all.forEach(RunningBroker::close);
            throw e;
        }
    }

    boolean alive() {
        return process.isAlive();
    }

    long pid() {
        return process.pid();
    }

    @Override
    public void close() {
        try (process) {
            process.terminate();
        } catch (HarnessException e) {
            System.err.println(e.getMessage());
        }
    }
}
