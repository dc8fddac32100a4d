package io.carillon.nodes;

import io.carillon.compare.CompareException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A node at an address of its own, with its folder, whether it runs or not. */
public final class Node implements AutoCloseable {
    private static final int MQTT_PORT = 1883;
    private static final int HTTP_PORT = 9464;
    private static final int ADMIN_PORT = 9883;
    private static final int LOOK_EVERY_MILLIS = 5;
    private static final int ASK_EVERY_MILLIS = 250;
    private static final String OPTIONS = "CARILLON_JAVA_OPTS";
    private static final String JAVA_OPTIONS = "-Xmx1g";

    private final String name;
    private final Host host;
    private final Path folder;
    private volatile List<String> settings;
    private final @Nullable Disk disk;
    private final @Nullable Clock clock;
    private final ManagedProcess program;
    private final Status status;
    private volatile Path distribution;
    private volatile List<String> otherSettings = List.of();

    /**
     * A node that does not run yet.
     *
     * @param distribution its program
     * @param settings beside addresses and data directory, each {@code key=value}
     * @param disk for its data, which it closes; null if that is in the folder
     * @param clock of its own; null if it has the machine's
     */
    Node(
            Path distribution,
            Host host,
            Path folder,
            List<String> settings,
            @Nullable Disk disk,
            @Nullable Clock clock) {
        this.name = folder.getFileName() + " at " + host.address();
        this.distribution = distribution;
        this.host = host;
        this.folder = folder;
        this.settings = settings;
        this.disk = disk;
        this.clock = clock;
        this.program = new ManagedProcess(name, folder.resolve("output.log"));
        this.status = new Status(host.address() + ":" + HTTP_PORT);
    }

    public InetSocketAddress mqtt() {
        return new InetSocketAddress(host.address(), MQTT_PORT);
    }

    Host host() {
        return host;
    }

    public String hostAndPort() {
        return host.address() + ":" + MQTT_PORT;
    }

    public String admin() {
        return host.loopback() + ":" + ADMIN_PORT;
    }

    public long pid() {
        return program.pid();
    }

    public boolean isRunning() {
        return program.isRunning();
    }

    public void launch() throws CompareException {
        List<String> command = new ArrayList<>(host.prefix());
        command.add(distribution.toString());
        List<String> all = new ArrayList<>(settings);
        all.addAll(otherSettings);
        all.add("node.dataDir=" + data());
        all.add("listeners.tcp.bind=" + hostAndPort());
        all.add("http.bind=" + status.hostAndPort());
        all.add("admin.bind=" + admin());
        all.forEach(setting -> command.addAll(List.of("--set", setting)));
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new CompareException(folder + " cannot be made: " + e.getMessage(), e);
        }
        ProcessBuilder builder = new ProcessBuilder(command);
        String ownerTag = Leftovers.ownerTag();
        builder.environment()
                .merge(
                        OPTIONS,
                        JAVA_OPTIONS + " " + ownerTag,
                        (users, _) -> users + " " + ownerTag);
        if (clock != null) {
            builder.environment().putAll(clock.environment());
        }
        program.launch(builder);
    }

    /** From its next launch on it has these settings, too, which replace its own. */
    public void configure(List<String> others) {
        otherSettings = List.copyOf(others);
    }

    /** From its next launch on these are among its own settings. */
    void addSettings(List<String> more) {
        List<String> all = new ArrayList<>(settings);
        all.addAll(more);
        settings = List.copyOf(all);
    }

    /** From its next launch on it is that program, on the same data. */
    public void exchangeProgram(Path other) {
        distribution = other;
    }

    private Path data() {
        return (disk == null ? folder : disk.folder()).resolve("data");
    }

    /**
     * Waits until it says that it is ready, be it that somebody else has yet to launch it.
     *
     * @throws CompareException if it ends or takes too long; the message shows its last words
     */
    public void awaitReady() throws CompareException, InterruptedException {
        awaitReady(LOOK_EVERY_MILLIS);
    }

    /** The same, polling at that interval. */
    public void awaitReady(int pollMillis) throws CompareException, InterruptedException {
        program.await(status::isReady, pollMillis, "is not ready in time");
    }

    /**
     * Has it give its part of the cluster up for good, and waits until it says that it may be
     * stopped.
     */
    public void leave() throws CompareException, InterruptedException {
        try {
            Files.createFile(data().resolve("leave"));
        } catch (IOException e) {
            throw new CompareException(this + " can't be asked to leave: " + e, e);
        }
        program.await(
                status::mayBeStopped,
                ASK_EVERY_MILLIS,
                "does not come to say that it may be stopped");
    }

    /** Waits until it takes that many nodes for all that its cluster has. */
    public void awaitCounts(int nodes) throws CompareException, InterruptedException {
        program.await(
                () -> metric("carillon_cluster_nodes_expected") == nodes,
                ASK_EVERY_MILLIS,
                "does not count " + nodes + " nodes");
    }

    /** The sum of a metric's series, or 0 if it has none. */
    public double metric(String name) {
        return status.metric(name);
    }

    /** The series with that prefix, by name and labels; empty if the node does not respond. */
    public Map<String, Double> series(String prefix) {
        return status.series(prefix);
    }

    /** Ends it by SIGKILL; a disk that hangs does so no more, as nothing ends that waits for it. */
    public void kill() throws CompareException, InterruptedException {
        Process killed = program.kill();
        if (disk != null) {
            disk.resume();
        }
        killed.waitFor();
        cleanUpClock(killed.pid());
    }

    /** Its library leaves something however a process ends, as another one is started in it. */
    private void cleanUpClock(long pid) {
        if (clock != null) {
            Clock.cleanUp(pid);
        }
    }

    /** The clock of its own. */
    public Clock clock() {
        if (clock == null) {
            throw new IllegalStateException(this + " has no clock of its own");
        }
        return clock;
    }

    /** The disk of its own. */
    public Disk disk() {
        if (disk == null) {
            throw new IllegalStateException(this + " has no disk of its own");
        }
        return disk;
    }

    /** False if this Java has not the tool that tells. */
    public static boolean canReportHeap() {
        return Footprint.canReportHeap();
    }

    /** Bytes of its objects that live, after it has collected all garbage. */
    public long heapBytes() throws CompareException, InterruptedException {
        return Footprint.heapBytes(pid());
    }

    /** Bytes of what it has stored. */
    public long diskBytes() throws CompareException {
        return Footprint.diskBytes(data());
    }

    /** Stops it by SIGSTOP: it is there and does nothing. */
    public void pause() throws CompareException, InterruptedException {
        program.pause();
    }

    /** Lets it go on by SIGCONT. */
    public void resume() throws CompareException, InterruptedException {
        program.resume();
    }

    /**
     * Ends it by SIGTERM.
     *
     * @throws CompareException if that takes too long or is no success
     */
    public void terminate() throws CompareException, InterruptedException {
        long pid = pid();
        int exit = program.terminate();
        cleanUpClock(pid);
        if (exit != 0) {
            throw program.failed("ended with " + exit + " when it was stopped");
        }
    }

    @Override
    public String toString() {
        return name;
    }

    /**
     * Copies what it has stored, in place of an earlier copy: what a snapshot of its disk would
     * have. It stands still meanwhile.
     */
    public void copyData() throws CompareException, InterruptedException {
        Nodes.empty(copy());
        Shell.run("cp", "--archive", data().toString(), copy().toString());
    }

    /** Takes the copy for what it has stored, while it does not run. */
    public void restoreData() throws CompareException, InterruptedException {
        Nodes.empty(data());
        Shell.run("mv", copy().toString(), data().toString());
    }

    private Path copy() {
        return folder.resolve("copy");
    }

    /** What it had stored, once it is closed; a disk of its own is gone then. */
    void deleteData() throws CompareException {
        if (disk == null) {
            Nodes.empty(data());
        }
    }

    @Override
    public void close() {
        try (Disk _ = disk) {
            if (program.isWanted()) {
                kill();
            }
        } catch (CompareException e) {
            System.err.println(this + " is left behind: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
