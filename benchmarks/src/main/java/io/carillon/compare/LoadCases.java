package io.carillon.compare;

import io.carillon.testing.HarnessException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The loads of the comparison, in the order of its tables. */
final class LoadCases {
    private final int window;
    private final boolean quick;

    private LoadCases(int window, boolean quick) {
        this.window = window;
        this.quick = quick;
    }

    /** Returns the requested loads, or throws if a name is unknown. */
    static List<LoadCase> of(Options options) {
        List<LoadCase> all = all(options);
        Set<String> known = new LinkedHashSet<>();
        all.forEach(load -> known.add(load.section().group()));
        all.forEach(load -> known.add(load.name()));
        for (String name : options.scenarios()) {
            if (!known.contains(name)) {
                throw new HarnessException(
                        "there is no scenario '%s'; there are %s"
                                .formatted(name, String.join(", ", known)));
            }
        }
        return all.stream().filter(load -> selected(load, options.scenarios())).toList();
    }

    static List<LoadCase> all(Options options) {
        return new LoadCases(options.window, options.quick).all();
    }

    /** The lines of {@code --list}. */
    static String list(List<LoadCase> loads) {
        return loads.stream()
                .map(
                        load ->
                                String.format(
                                        Locale.ROOT,
                                        "%-13s %-14s %s%n",
                                        load.section().group(),
                                        load.name(),
                                        load.title()))
                .collect(Collectors.joining());
    }

    private static boolean selected(LoadCase load, Set<String> names) {
        return names.isEmpty()
                || names.contains(load.name())
                || names.contains(load.section().group());
    }

    private List<LoadCase> all() {
        List<LoadCase> loads = new ArrayList<>(fleet("fleet", Section.FLEET));
        loads.addAll(fleet("fleet3", Section.FLEET_CLUSTER));
        loads.addAll(messages());
        loads.addAll(durable());
        loads.addAll(connections());
        loads.addAll(cluster());
        loads.add(replicated("replicated-200", 200));
        loads.add(replicated("replicated-2k", 2_000));
        loads.addAll(oneBackend(Section.STANDALONE));
        loads.addAll(oneBackend(Section.QUORUM));
        loads.add(
                oneBackend(
                                Section.QUORUM,
                                SummaryTable.KILL,
                                "200/s, one node is killed",
                                200,
                                window)
                        .withFigures());
        return loads;
    }

    /** Returns the fleet loads. Only the first times reconnects, which the rate doesn't affect. */
    private List<LoadCase> fleet(String name, Section section) {
        int devices = quick ? 500 : 5_000;
        String title = String.format(Locale.ROOT, "%,d devices, ", devices);
        String words =
                "fleet --threads 2 --payload 64 --sources 20 --window %s --devices %s --connections %s"
                        .formatted(window, devices, devices);
        return List.of(
                LoadCase.timed(
                                name + "-2k",
                                title + "2,000/s",
                                section,
                                words + " --rate 2000 --reconnects " + 2 * devices)
                        .withFigures(Figure.ENROLLED, Figure.RECONNECTED, Figure.DELIVERED),
                LoadCase.timed(
                        name + "-20k",
                        title + "20,000/s",
                        section,
                        words + " --rate 20000 --reconnects 0"));
    }

    /** A fleet that NATS can serve: it has no shared subscriptions, and a Raft group per filter. */
    private LoadCase replicated(String name, int rate) {
        int devices = quick ? 20 : 200;
        return LoadCase.timed(
                name,
                String.format(Locale.ROOT, "%d devices, %,d/s", devices, rate),
                Section.REPLICATED,
                "fleet --unshared --threads 2 --payload 64 --reconnects 0 --connecting 8"
                        + " --window %s --devices %s --rate %s".formatted(window, devices, rate));
    }

    /** In this order, so that memory at 200/s is measured after the highest rate. */
    private List<LoadCase> oneBackend(Section section) {
        return List.of(
                oneBackend(section, SummaryTable.HIGHEST, "highest rate", 0, 10),
                oneBackend(section, SummaryTable.SLOW, "200/s", 200, window),
                oneBackend(section, SummaryTable.FAST, "2,000/s", 2_000, window));
    }

    private LoadCase oneBackend(
            Section section, String suffix, String title, int rate, int inFlight) {
        int devices = quick ? 100 : 1_000;
        return LoadCase.timed(
                section.group() + suffix,
                String.format(Locale.ROOT, "%,d devices, %s", devices, title),
                section,
                "fleet --unshared --threads 2 --payload 64 --reconnects 0 --connecting 32"
                        + " --window %s --devices %s --rate %s".formatted(inFlight, devices, rate));
    }

    private List<LoadCase> messages() {
        String closed = " --payload 64 --window " + window;
        LoadCase pairs = online("pairs-q0", "pairs q0", "pairs --pairs 20 --qos 0" + closed);
        return List.of(
                pairs,
                online("pairs-q1", "pairs q1", "pairs --pairs 20 --qos 1" + closed),
                online("pairs-q2", "pairs q2", "pairs --pairs 20 --qos 2" + closed),
                online("single-q1", "single q1", "single --pairs 200 --qos 1 --payload 64"),
                online(
                        "fan-out-q0",
                        "fan-out 1→200 q0",
                        "fan-out --publishers 1 --subscribers 200 --qos 0" + closed),
                online(
                        "fan-in-q0",
                        "fan-in 200→1 q0",
                        "fan-in --publishers 200 --subscribers 1 --qos 0" + closed),
                online(
                        "shared-q1",
                        "$share q1",
                        "shared --publishers 20 --members 20 --qos 1" + closed),
                online(
                        "shared-4-q1",
                        "$share 200→4 q1",
                        "shared --publishers 200 --members 4 --qos 1 --payload 64 --window "
                                + Math.ceilDiv(window, 5)),
                online(
                        "wildcards-q0",
                        "20k filters q0",
                        "wildcards --pairs 20 --filters 20000 --qos 0" + closed),
                latency("latency-q0", "4,000/s over 50 pairs q0", 0),
                latency("latency-q1", "4,000/s over 50 pairs q1", 1),
                pairs.overTls("pairs-q0-tls", "pairs q0, TLS", Section.TLS));
    }

    private List<LoadCase> durable() {
        int part = quick ? 10 : 1;
        return List.of(
                LoadCase.counted(
                        "offline-q1",
                        "one offline session per publisher, q1",
                        "offline --pairs 20 --payload 64 --qos 1 --window 1000 --count "
                                + 50_000 / part,
                        Figure.ENQUEUED,
                        Figure.DRAINED),
                LoadCase.counted(
                        "offline-100",
                        "100 offline sessions per publisher, q1",
                        "offline --pairs 1 --sessions 100 --payload 64 --qos 1 --window 1000"
                                + " --count "
                                + 20_000 / part,
                        Figure.ENQUEUED,
                        Figure.DRAINED),
                LoadCase.counted(
                        "offline-single",
                        "one publisher, one message in flight, q1",
                        "offline --pairs 1 --payload 64 --qos 1 --window 1 --disk . --count "
                                + 5_000 / part,
                        Figure.ENQUEUED),
                LoadCase.counted(
                        "retained",
                        "retained, q1",
                        "retained --publishers 20 --payload 64 --window 1000 --count "
                                + 25_000 / part,
                        Figure.SET,
                        Figure.GOT));
    }

    private List<LoadCase> connections() {
        LoadCase storm =
                LoadCase.connections(
                        "connect", "connect, plain", "connect --sources 20", Figure.CONNECTED);
        int idle = quick ? 1_000 : 10_000;
        return List.of(
                storm,
                storm.overTls("connect-tls", "connect, TLS 1.3", Section.CONNECTIONS),
                LoadCase.connections(
                                "idle",
                                String.format(Locale.ROOT, "idle, %,d connections", idle),
                                "idle --sources 20 --connections " + idle,
                                Figure.OPENED)
                        .onFreshBroker());
    }

    private List<LoadCase> cluster() {
        String pairs = "pairs --pairs 20 --payload 64 --window " + window + " --qos ";
        return List.of(
                online("pairs-q1", "pairs q1", pairs + 1).acrossNodes("across-q1"),
                online("pairs-q0", "pairs q0", pairs + 0).acrossNodes("across-q0"),
                LoadCase.counted(
                                "offline-q1",
                                "stored on two disks of three, q1",
                                "offline --pairs 20 --payload 64 --qos 1 --window 1000 --count "
                                        + (quick ? 1_000 : 15_000),
                                Figure.ENQUEUED)
                        .acrossNodes("across-offline"));
    }

    private static LoadCase online(String name, String title, String words) {
        return LoadCase.timed(name, title, Section.TRANSIENT, words);
    }

    private static LoadCase latency(String name, String title, int qos) {
        return LoadCase.timed(
                name,
                title,
                Section.LATENCY,
                "latency --pairs 50 --rate 4000 --payload 64 --qos " + qos);
    }
}
