package io.carillon.compare;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The process of a broker, which accepts connections. */
record RunningBroker(Broker broker, Process process) implements AutoCloseable {
    private static final int START_SECONDS = 60;
    private static final int STOP_SECONDS = 40;
    private static final int LOOK_EVERY_MILLIS = 50;
    private static final String LOG = "output.log";
    private static final int LOG_LINES_SHOWN = 8;

    /**
     * Starts the nodes of a broker and waits until they accept connections.
     *
     * @throws CompareException if it ends or does not get ready; the message shows its last words
     */
    static List<RunningBroker> start(List<Broker> nodes)
            throws CompareException, InterruptedException {
        List<RunningBroker> all = new ArrayList<>();
        try {
            for (Broker node : nodes) {
                all.add(new RunningBroker(node, launch(node)));
            }
            for (RunningBroker each : all) {
                each.awaitReady(nodes.size() > 1);
            }
            return all;
        } catch (CompareException | InterruptedException e) {
            all.forEach(RunningBroker::close);
            throw e;
        }
    }

    /** A node of a cluster listens before it serves. */
    private void awaitReady(boolean inCluster) throws CompareException, InterruptedException {
        Path log = broker.folder().resolve(LOG);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (inCluster
                ? lines(log).stream().noneMatch(line -> line.contains("carillon ready"))
                : !accepts(broker.port())) {
            boolean ended = process.waitFor(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
            if (ended || System.nanoTime() > end) {
                List<String> lines = lines(log);
                throw new CompareException(
                        "%s %s:%n%s"
                                .formatted(
                                        broker.name(),
                                        ended
                                                ? "ended before it was ready"
                                                : "was not ready in " + START_SECONDS + " s",
                                        String.join(
                                                "\n",
                                                lines.subList(
                                                        Math.max(0, lines.size() - LOG_LINES_SHOWN),
                                                        lines.size()))));
            }
        }
    }

    private static Process launch(Broker broker) throws CompareException {
        try {
            return new ProcessBuilder(broker.command())
                    .directory(broker.folder().toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(broker.folder().resolve(LOG).toFile())
                    .start();
        } catch (IOException e) {
            throw new CompareException(broker.name() + " cannot be started: " + e.getMessage(), e);
        }
    }

    boolean alive() {
        return process.isAlive();
    }

    long pid() {
        return process.pid();
    }

    /** Ends it, in good order if it does so soon. */
    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private static boolean accepts(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1_000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static List<String> lines(Path log) {
        try {
            return Files.readAllLines(log);
        } catch (IOException e) {
            return List.of("(no log: " + e.getMessage() + ")");
        }
    }
}
