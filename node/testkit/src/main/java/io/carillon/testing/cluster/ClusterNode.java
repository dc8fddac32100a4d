package io.carillon.testing.cluster;

import io.carillon.testing.BrokerProcess;
import io.carillon.testing.Commands;
import io.carillon.testing.Directories;
import io.carillon.testing.HarnessException;
import io.carillon.testing.Launcher;
import io.carillon.testing.MachineClock;
import io.carillon.testing.ManagedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A node with its host and data, across restarts. One thread controls it; any may query it. */
public final class ClusterNode implements AutoCloseable {
    public static final Duration DEADLINE = ManagedProcess.DEADLINE;

    /** Placeholder in settings for the host's address. */
    public static final String HOST = "<host>";

    /** Placeholder in settings for the address and port of the cluster member. */
    public static final String MEMBER = "<member>";

    private static final int MQTT_PORT = 1883;
    private static final int HTTP_PORT = 9464;
    private static final int ADMIN_PORT = 9883;
    private static final int POLL_MILLIS = 100;
    private static final int HTTP_TIMEOUT_MILLIS = 10_000;
    private static final int SAMPLE_TIMEOUT_MILLIS = 2_000;

    /** A node may have to recover or hand over a large fleet. */
    private static final Duration WAIT_MAX = Duration.ofMinutes(5);

    private final String name;
    private final Path dataDir;
    private final List<String> settings;
    private final @Nullable Disk disk;
    private final @Nullable MachineClock clock;

    /** Tests tell temporary refusals apart by their CONNACK, which earlier releases always send. */
    private volatile boolean reportsRefusals;

    private volatile Host host;
    private volatile Launcher launcher;
    private volatile List<String> overrides = List.of();
    private volatile @Nullable BrokerProcess process;

    /** A node for a test, not yet started. Settings have the form {@code key=value}. */
    public ClusterNode(String name, Host host, Path dataDir, List<String> settings) {
        this(name, host, dataDir, settings, Launcher.forTests(BrokerProcess.LAUNCHER), null, null);
        reportsRefusals = true;
    }

    /** A node that may have its own clock, and its own disk, which it closes. */
    public ClusterNode(
            String name,
            Host host,
            Path dataDir,
            List<String> settings,
            Launcher launcher,
            @Nullable Disk disk,
            @Nullable MachineClock clock) {
        this.name = name;
        this.host = host;
        this.dataDir = dataDir;
        this.settings = new CopyOnWriteArrayList<>(settings);
        this.launcher = launcher;
        this.disk = disk;
        this.clock = clock;
    }

    public String name() {
        return name;
    }

    public Host host() {
        return host;
    }

    public Path dataDir() {
        return dataDir;
    }

    public Disk disk() {
        return Objects.requireNonNull(disk, "the node has no disk of its own");
    }

    public MachineClock clock() {
        return Objects.requireNonNull(clock, "the node has no clock of its own");
    }

    /** The address of a listener of the running node. */
    public InetSocketAddress address(String listener) {
        return process().address(listener);
    }

    /** The address for plain MQTT, whether the node is running or not. */
    public InetSocketAddress mqtt() {
        return new InetSocketAddress(host.address(), MQTT_PORT);
    }

    public String hostAndPort() {
        return host.address() + ":" + MQTT_PORT;
    }

    /** The admin API's address, as seen from the node's host. */
    public String adminAddress() {
        return host.loopback() + ":" + ADMIN_PORT;
    }

    /** Starts the node without waiting. */
    public void launch() {
        requireStopped();
        List<String> prefix = new ArrayList<>(host.prefix());
        if (clock != null) {
            prefix.addAll(clock.prefix());
        }
        process = new BrokerProcess(toString(), launcher, prefix, dataDir, allSettings());
    }

    private List<String> allSettings() {
        List<String> all = new ArrayList<>();
        all.add("node.name=" + name);
        all.add("listeners.tcp.bind=" + hostAndPort());
        all.add("http.bind=" + http().hostAndPort());
        all.add("admin.bind=" + adminAddress());
        if (reportsRefusals && program().equals(BrokerProcess.LAUNCHER)) {
            all.add(BrokerProcess.REPORT_REFUSALS);
        }
        all.addAll(settings);
        all.addAll(overrides);
        if (!host.isLoopback() && all.stream().noneMatch(each -> each.startsWith("cluster.tls."))) {
            all.add("cluster.tls.allowPlaintext=true");
        }
        all.replaceAll(each -> each.replace(HOST, host.address()).replace(MEMBER, host.member()));
        return all;
    }

    /** Overrides settings from the next start on, in place of earlier overrides. */
    public void configure(List<String> others) {
        overrides = List.copyOf(others);
    }

    /** Adds settings from the next start on. */
    public void addSettings(List<String> more) {
        settings.addAll(more);
    }

    public Path program() {
        return launcher.program();
    }

    /** Uses another distribution's {@code bin/carillon} from the next start on. */
    public void exchangeProgram(Path program) {
        launcher = new Launcher(program, launcher.log(), launcher.javaOptions());
    }

    /** Runs an offline command such as {@code --make-standalone} and returns its output. */
    public String command(String... options) {
        List<String> command = new ArrayList<>();
        command.addAll(List.of("env", "CARILLON_JAVA_OPTS=" + BrokerProcess.SHORT_LIFE));
        command.addAll(List.of(launcher.program().toString(), "--set", "node.dataDir=" + dataDir));
        allSettings().forEach(setting -> command.addAll(List.of("--set", setting)));
        command.addAll(List.of(options));
        return Commands.run("", command);
    }

    /** Writes a request file into the data directory. */
    public void request(String file, String content) {
        try {
            Files.writeString(dataDir.resolve(file), content);
        } catch (IOException e) {
            throw new HarnessException("cannot write the request to " + this + ": " + e, e);
        }
    }

    /** Whether a request file exists. */
    public boolean asks(String file) {
        return Files.exists(dataDir.resolve(file));
    }

    public void withdraw(String file) {
        Directories.delete(dataDir.resolve(file));
    }

    /** Decommissions the node and waits until it may be stopped. */
    public void leave() {
        request("leave", "");
        await("it was decommissioned", () -> health().body().contains("may be stopped for good"));
    }

    /** Polls a condition; fails early if the node crashes. */
    public void await(String what, BooleanSupplier condition) {
        ManagedProcess.await(this::process, what, condition, POLL_MILLIS, WAIT_MAX);
    }

    public void awaitOutput(String text) {
        process().awaitOutput(text);
    }

    public ClusterNode awaitReady() {
        return awaitReady(POLL_MILLIS);
    }

    public ClusterNode awaitReady(int pollMillis) {
        BooleanSupplier ready = () -> readiness() == HttpURLConnection.HTTP_OK;
        ManagedProcess.await(this::process, "it was ready", ready, pollMillis, WAIT_MAX);
        return this;
    }

    public void awaitUnready() {
        await("it became unready", () -> readiness() == HttpURLConnection.HTTP_UNAVAILABLE);
    }

    /** The status of {@code /health/ready}; 0 if there is no response. */
    public int readiness() {
        return health().status();
    }

    /** The body of {@code /health/cluster}, without its list of problems. */
    public String clusterHealth() {
        return http().get("/health/cluster", HTTP_TIMEOUT_MILLIS)
                .body()
                .replaceFirst(",\"problems\":.*", "}");
    }

    private HttpStatus.Response health() {
        return http().get("/health/ready", HTTP_TIMEOUT_MILLIS);
    }

    /**
     * The sum of the series that match a selector such as {@code up{peer="a"}}; -1 if none does.
     *
     * @throws UncheckedIOException if the node does not respond
     */
    public double metric(String selector) {
        HttpStatus.Response page = http().get("/metrics", HTTP_TIMEOUT_MILLIS);
        if (page.status() != HttpURLConnection.HTTP_OK) {
            throw new UncheckedIOException(new IOException(this + ": " + page));
        }
        return page.sum(selector).orElse(-1.0);
    }

    /** The same sum, but 0 if no series matches or the node does not respond. */
    public double metricOrZero(String selector) {
        return http().get("/metrics", SAMPLE_TIMEOUT_MILLIS).sum(selector).orElse(0.0);
    }

    /** The series with that prefix, by name and labels; empty if the node does not respond. */
    public Map<String, Double> series(String prefix) {
        return http().get("/metrics", SAMPLE_TIMEOUT_MILLIS).series(prefix);
    }

    public HttpStatus http() {
        return new HttpStatus(host.address() + ":" + HTTP_PORT);
    }

    public boolean isAlive() {
        return process != null && process().isAlive();
    }

    /** The latest process, which may have exited. */
    public BrokerProcess process() {
        return Objects.requireNonNull(process, "the node was never started");
    }

    public long pid() {
        return process().pid();
    }

    /** Sends SIGKILL. Also resumes a hung disk, since a process that waits for it cannot exit. */
    public void kill() {
        process().sendKill();
        if (disk != null) {
            disk.resume();
        }
        process().awaitExit();
    }

    /** Sends SIGTERM and requires a successful exit. */
    public void terminate() {
        int status = process().terminate();
        if (status != 0) {
            throw process().failure("exited with " + status + " after SIGTERM");
        }
    }

    /** Uses another host from the next start on. */
    public void moveTo(Host other) {
        requireStopped();
        host = other;
    }

    /** Deletes the data directory. */
    public void loseDisk() {
        requireStopped();
        Directories.delete(dataDir);
    }

    /** Pauses the node to copy its data, and returns the copy. */
    public Path snapshotDisk() {
        Path copy = dataDir.resolveSibling(name + "-snapshot");
        process().pause();
        try {
            copyData(copy);
        } finally {
            process().resume();
        }
        return copy;
    }

    /** Copies the data of a paused or stopped node, replacing an earlier copy. */
    public void copyData(Path copy) {
        Directories.delete(copy);
        Commands.run("cp", "--archive", dataDir.toString(), copy.toString());
    }

    /** Moves a copy into the place of the data directory. */
    public void replaceDisk(Path copy) {
        loseDisk();
        Commands.run("mv", copy.toString(), dataDir.toString());
    }

    private void requireStopped() {
        if (isAlive()) {
            throw new IllegalStateException(name + " is still running");
        }
    }

    public String output() {
        return process == null ? "(never started)" : process().output();
    }

    @Override
    public void close() {
        try (Disk _ = disk) {
            if (isAlive()) {
                kill();
            }
        }
    }

    @Override
    public String toString() {
        return name + " at " + host.address();
    }
}
