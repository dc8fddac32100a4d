package io.carillon.testing;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One run of {@code bin/carillon}, on ephemeral ports unless settings override them. */
public final class BrokerProcess extends ManagedProcess {
    /** This build's launcher, as seen from the node and benchmarks modules. */
    public static final Path LAUNCHER =
            Path.of(System.getProperty("carillon.distribution", "../node/target/carillon"))
                    .resolve("bin/carillon")
                    .toAbsolutePath()
                    .normalize();

    /** For tests that check the reason code of a temporary refusal. */
    public static final String REPORT_REFUSALS = "mqtt.temporaryRefusal=connack";

    /** For tests that check the reason code of a temporarily rejected message. */
    public static final String REPORT_REJECTIONS = "listeners.tcp.disconnectOnRejection=false";

    /** JVM options that minimize the CPU time of a process that lives for seconds. */
    public static final String SHORT_LIFE =
            "-Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+UnlockDiagnosticVMOptions"
                    + " -XX:-AOTReplayTraining -XX:ArchiveRelocationMode=0"
                    + " -XX:+UseTransparentHugePages -Xmn16m -XX:-UsePerfData"
                    // No full collections, which take seconds on busy cores.
                    + " -XX:ReservedCodeCacheSize=512m -XX:MetaspaceSize=128m"
                    + " -XX:+DisableExplicitGC"
                    + " -Djava.library.path=../node/target/native";

    private static final Pattern READY = Pattern.compile("(carillon ready.*)\n");

    private final Supplier<BrokerProcess> relaunch;
    private final boolean checksLeaks;
    private volatile String readyLine = "";

    /**
     * Starts a broker without waiting for it.
     *
     * @param prefix a command that execs its arguments, such as {@code nsenter}; may be empty
     * @param settings each {@code key=value}
     */
    public BrokerProcess(
            String name,
            Launcher launcher,
            List<String> prefix,
            Path dataDir,
            List<String> settings) {
        super(
                name,
                launcher.builder(prefix, withDefaults(dataDir, settings)),
                launcher.log() == null ? temporaryLog() : launcher.log());
        relaunch = () -> new BrokerProcess(name, launcher, prefix, dataDir, settings);
        checksLeaks = launcher.javaOptions() == null;
    }

    private static List<String> withDefaults(Path dataDir, List<String> settings) {
        List<String> all = new ArrayList<>();
        all.add("node.dataDir=" + dataDir);
        all.add("listeners.tcp.bind=127.0.0.1:0");
        all.add("http.bind=127.0.0.1:0");
        all.add("admin.bind=127.0.0.1:0");
        all.addAll(settings);
        return all;
    }

    /** Starts a broker with the listener {@code tcp} and waits until it is ready. */
    public static BrokerProcess start(Path dataDir, String... settings) {
        return launch(dataDir, List.of(settings)).awaitReady();
    }

    public static BrokerProcess launch(Path dataDir, List<String> settings) {
        return launch(List.of(), dataDir, settings);
    }

    public static BrokerProcess launch(List<String> prefix, Path dataDir, List<String> settings) {
        return new BrokerProcess("broker", Launcher.forTests(LAUNCHER), prefix, dataDir, settings);
    }

    /** Starts a broker without leak detection, which is too slow for a load generator. */
    public static BrokerProcess startForLoad(Path dataDir, List<String> settings) {
        Launcher launcher = new Launcher(LAUNCHER, null, SHORT_LIFE);
        return new BrokerProcess("broker", launcher, List.of(), dataDir, settings).awaitReady();
    }

    /** Starts a new process with the same data and settings. */
    public BrokerProcess relaunch() {
        if (isAlive()) {
            throw new IllegalStateException("the broker is still running");
        }
        return relaunch.get();
    }

    public BrokerProcess awaitReady() {
        await("it was ready", this::findReadyLine);
        return this;
    }

    private boolean findReadyLine() {
        if (readyLine.isEmpty()) {
            READY.matcher(fullOutput())
                    .results()
                    .findFirst()
                    .ifPresent(m -> readyLine = m.group(1));
        }
        return !readyLine.isEmpty();
    }

    /** Returns during startup, usually before the broker is ready. */
    public void awaitFirstLine() {
        awaitOutput("\n");
    }

    public String readyLine() {
        return awaitReady().readyLine;
    }

    public InetSocketAddress address() {
        return address("tcp");
    }

    /** The address of a listener, or of {@code http} or {@code admin}. */
    public InetSocketAddress address(String name) {
        Matcher address =
                Pattern.compile("[:,] " + Pattern.quote(name) + " [^,]*?([\\d.]+):(\\d+)")
                        .matcher(readyLine());
        if (!address.find()) {
            throw new HarnessException("no address of " + name + " in: " + readyLine);
        }
        return new InetSocketAddress(address.group(1), Integer.parseInt(address.group(2)));
    }

    public String hostAndPort(String name) {
        return address(name).getHostString() + ":" + address(name).getPort();
    }

    /** In a test, also fails if the broker reported a leaked buffer. */
    @Override
    public int awaitExit() {
        int status = super.awaitExit();
        MachineClock.cleanUp(pid());
        if (checksLeaks) {
            List<String> leaks =
                    fullOutput()
                            .lines()
                            .filter(
                                    line ->
                                            line.contains("LEAK: ")
                                                    && !line.contains(LeakReports.NOT_OURS))
                            .toList();
            if (!leaks.isEmpty()) {
                throw new AssertionError("the broker leaked buffers: " + leaks);
            }
        }
        return status;
    }
}
