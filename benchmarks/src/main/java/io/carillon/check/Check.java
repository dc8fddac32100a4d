package io.carillon.check;

import io.carillon.check.history.Event;
import io.carillon.check.history.HistoryFile;
import io.carillon.check.judge.Judge;
import io.carillon.check.judge.Verdict;
import io.carillon.check.load.Brokers;
import io.carillon.check.load.ClientPlan;
import io.carillon.check.load.ClientPlans;
import io.carillon.check.load.Drain;
import io.carillon.check.load.Load;
import io.carillon.check.load.LoadContext;
import io.carillon.check.load.RetainedProbe;
import io.carillon.check.nemesis.CommandTarget;
import io.carillon.check.nemesis.ExternalFaults;
import io.carillon.check.nemesis.FaultKind.Requirement;
import io.carillon.check.nemesis.FaultTarget;
import io.carillon.check.nemesis.Nemesis;
import io.carillon.check.nemesis.NodesTarget;
import io.carillon.check.nemesis.Schedule;
import io.carillon.compare.CompareException;
import io.carillon.nodes.CommandNode;
import io.carillon.nodes.Host;
import io.carillon.nodes.Lan;
import io.carillon.nodes.Leftovers;
import io.carillon.nodes.Node;
import io.carillon.nodes.Nodes;
import io.carillon.nodes.Nodes.NodeSpec;

import org.jspecify.annotations.Nullable;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** One run: brokers, clients, faults, quiet, and the verdict. */
final class Check {
    private static final int GATHER_MILLIS_MAX = 300_000;
    private static final int PROGRESS_SECONDS = 5;
    private static final int EXPIRY_SECONDS_MIN = 240;

    private final CheckOptions options;
    private final Path history;

    /** Those that this program has started; null if it took others. */
    private @Nullable Nodes own;

    /** Tells this run's topics from those that are on a broker already. */
    private final String run =
            String.format(Locale.ROOT, "check-%06x", ThreadLocalRandom.current().nextInt(1 << 24));

    Check(CheckOptions options) throws IOException {
        this.options = options;
        Files.createDirectories(options.work);
        this.history = options.work.resolve("history-" + options.seed + ".tsv.gz");
    }

    Path history() {
        return history;
    }

    Verdict run() throws CompareException, IOException, InterruptedException {
        try (WorkFolder _ = WorkFolder.take(options.work)) {
            Leftovers.clear();
            // More than there are nodes: somebody may join, and one may become three.
            int hosts = Math.max(options.nodes + 1, Schedule.GROWN);
            if (!options.command.isEmpty()) {
                given();
            } else if (!options.brokers.isEmpty()) {
                load(new Brokers(options.brokers), null);
            } else if (options.enabled.contains(Requirement.NETWORK)) {
                try (Lan lan = Lan.of(hosts)) {
                    nodes(lan.hosts(), lan);
                }
            } else {
                nodes(Nodes.loopback(hosts), null);
            }
        }
        say("judges");
        return Judge.of(history);
    }

    private void given() throws CompareException, IOException, InterruptedException {
        InetSocketAddress at = options.brokers.getFirst();
        Path log = options.work.resolve("broker.log");
        try (CommandNode broker = new CommandNode(options.command, at, log)) {
            say("starts " + options.command);
            broker.launch();
            broker.awaitReady();
            load(new Brokers(options.brokers), new CommandTarget(broker));
        }
    }

    private void nodes(List<Host> hosts, @Nullable Lan lan)
            throws CompareException, IOException, InterruptedException {
        Path folder = options.work.resolve("nodes");
        // In a network of their own the clients come from another host.
        List<String> settings = new ArrayList<>(List.of("auth.allowAnonymous=true"));
        settings.addAll(options.settings);
        NodeSpec spec =
                new NodeSpec(
                        options.program,
                        folder,
                        options.enabled.contains(Requirement.DISKS),
                        options.enabled.contains(Requirement.CLOCKS),
                        settings);
        try (Nodes nodes = Nodes.of(spec, hosts.subList(0, options.nodes))) {
            say("starts " + nodes);
            nodes.start();
            own = nodes;
            Brokers brokers = new Brokers(nodes.all().stream().map(Node::mqtt).toList());
            List<Host> spares = hosts.subList(options.nodes, hosts.size());
            FaultTarget target = new NodesTarget(nodes, lan, spares, brokers, options.otherProgram);
            load(brokers, target);
        }
    }

    private void load(Brokers brokers, @Nullable FaultTarget target)
            throws CompareException, IOException, InterruptedException {
        List<ClientPlan> plans = ClientPlans.of(run, (double) options.rate, !options.noShared);
        try (HistoryFile file = new HistoryFile(history);
                LoadContext context =
                        new LoadContext(
                                run,
                                brokers,
                                file.andThen(new Progress(Check::say)),
                                expiryMillis());
                ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor()) {
            ResourceUsage usage = own == null ? null : new ResourceUsage(own, context);
            if (usage != null) {
                usage.before();
            }
            Load load = new Load(context, plans, options.seed);
            if (!load.gather(GATHER_MILLIS_MAX)) {
                throw new CompareException(
                        "not all clients are let in and granted what they ask for: "
                                + load.waiting());
            }
            say("%d clients on %d nodes".formatted(plans.size(), options.nodes));
            clock.scheduleAtFixedRate(
                    () -> say(Progress.counts(context)),
                    PROGRESS_SECONDS,
                    PROGRESS_SECONDS,
                    TimeUnit.SECONDS);
            load.storm();
            rage(context, target);
            say("waits until all is quiet");
            long settleMillis = TimeUnit.SECONDS.toMillis(options.settleSeconds);
            if (!load.settle(settleMillis)) {
                say("it is not quiet; these wait: " + load.waiting());
            }
            if (!RetainedProbe.all(context, plans, settleMillis)) {
                say("not all nodes tell their retained messages");
            }
            load.end();
            if (usage != null) {
                drain(context, plans, usage, settleMillis);
            }
            clock.shutdownNow();
        }
    }

    private static void drain(
            LoadContext context, List<ClientPlan> plans, ResourceUsage usage, long settleMillis)
            throws InterruptedException {
        say("ends all sessions");
        try {
            if (Drain.all(context, plans)) {
                usage.after(settleMillis);
            } else {
                say("not all sessions can be ended, so what nodes hold then is not known");
            }
        } catch (CompareException e) {
            say("what nodes hold is not known: " + e.getMessage());
        }
    }

    /**
     * Short beside what clocks are wrong by, and so long that nothing expires while the run lasts:
     * all that was acknowledged is owed.
     */
    private long expiryMillis() {
        return options.enabled.contains(Requirement.CLOCKS)
                ? TimeUnit.SECONDS.toMillis(
                        EXPIRY_SECONDS_MIN + options.seconds + 2L * options.settleSeconds)
                : 0;
    }

    private void rage(LoadContext context, @Nullable FaultTarget target)
            throws CompareException, IOException, InterruptedException {
        if (!options.faultsFrom.isEmpty()) {
            try (BufferedReader lines = Files.newBufferedReader(Path.of(options.faultsFrom))) {
                new ExternalFaults(context::nanos, context::record).follow(lines);
            }
            return;
        }
        long until = context.nanos() + TimeUnit.SECONDS.toNanos(options.seconds);
        if (target != null && !options.faults.isEmpty()) {
            Schedule schedule =
                    new Schedule(options.seed, options.faults, options.nodes, options.together);
            Nemesis nemesis = new Nemesis(target, schedule, context::nanos, context::record);
            try {
                nemesis.rage(until);
            } catch (CompareException e) {
                String why = String.valueOf(e.getMessage());
                say(why);
                String what = why.lines().findFirst().orElse(why);
                context.record(new Event.NodeFailed(context.nanos(), what));
            }
        }
        TimeUnit.NANOSECONDS.sleep(until - context.nanos());
    }

    private static void say(String words) {
        System.err.println("carillon-check: " + words);
    }
}
