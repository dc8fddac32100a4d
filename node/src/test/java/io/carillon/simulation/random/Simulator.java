package io.carillon.simulation.random;

import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Finding;
import io.carillon.simulation.random.history.Trace;
import io.carillon.simulation.random.plan.Fault;
import io.carillon.simulation.random.plan.Feature;
import io.carillon.simulation.random.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command behind {@code .ci/simulate}. */
@Command(
        name = ".ci/simulate",
        sortOptions = false,
        showDefaultValues = true,
        description =
                "Runs the broker under random configurations and faults, and checks its guarantees.")
public final class Simulator implements Callable<Integer> {
    private static final int PROGRESS_RUNS = 20;

    @Option(
            names = "--minutes",
            description = "How long to run new seeds (10; with --runs no limit).")
    @Nullable Double minutes;

    @Option(
            names = "--runs",
            description = "Run so many seeds. With --first-seed, the same ones on any build.")
    @Nullable Long runsMax;

    @Option(names = "--faults", description = "Stop earlier, after so many faults.")
    @Nullable Long faultsMax;

    @Option(names = "--failures", description = "Stop earlier, after so many failed runs.")
    int failuresMax = 1;

    @Option(
            names = "--first-seed",
            description = "Count up from this seed instead of a random one.")
    @Nullable Long firstSeed;

    @Option(names = "--threads", description = "Parallel runs.")
    int threads = Runtime.getRuntime().availableProcessors();

    @Option(
            names = "--with",
            split = ",",
            paramLabel = "NAME",
            description = "Run only seeds that draw these features and faults.")
    List<String> required = List.of();

    @Option(
            names = "--without",
            split = ",",
            paramLabel = "NAME",
            description = "Run only seeds that draw none of these.")
    List<String> excluded = List.of();

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "NAME",
            description = "Leave out all other features and faults; NONE leaves out all.")
    @Nullable List<String> only;

    @Option(names = "--strict", hidden = true, description = "No effect: every check is enforced.")
    boolean strict;

    @Option(
            names = "--reduce",
            paramLabel = "RUNS",
            description = "Runs to spend on reducing a failure (100; in a replay 0).")
    @Nullable Integer reduceRuns;

    @Option(names = "--seed", split = ",", description = "Replay these seeds.")
    List<Long> seeds = List.of();

    @Option(names = "--schedule", description = "Another interleaving of the same configuration.")
    int schedule;

    @Option(names = "--seconds", description = "Simulated time with faults in each run.")
    int seconds = Plan.SECONDS;

    @Option(names = "--nodes", description = "The size of the cluster, up to 99; 0 draws 1 to 5.")
    int nodes;

    @Option(names = "--shards", description = "The number of shards; 0 draws it.")
    int shards;

    @Option(names = "--trace", description = "Print every event of a replay.")
    boolean traced;

    @Option(
            names = "--save",
            paramLabel = "DIRECTORY",
            description = "Write the whole trace of each failed or degraded run there.")
    @Nullable Path traceDirectory;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    private final AtomicLong failures = new AtomicLong();

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Simulator()).execute(arguments));
    }

    @Override
    public Integer call() {
        List<String> names =
                Stream.of(Feature.values(), Fault.values())
                        .flatMap(Stream::of)
                        .map(Object::toString)
                        .toList();
        for (String name :
                Stream.of(required, excluded, only)
                        .filter(Objects::nonNull)
                        .flatMap(List::stream)
                        .toList()) {
            if (!names.contains(name) && !name.equals("NONE")) {
                System.err.println(name + " is not a feature or fault; choose from " + names);
                return 2;
            }
        }
        if (threads < 1
                || minutes != null && minutes <= 0
                || runsMax != null && runsMax < 1
                || failuresMax < 1
                || seconds < 0) {
            System.err.println(
                    "--threads, --minutes, --runs, --failures and --seconds must be positive");
            return 2;
        }
        if (nodes < 0 || nodes > 99 || shards < 0 || shards > 1_024) {
            System.err.println("--nodes must be 0 to 99, and --shards 0 to 1024");
            return 2;
        }
        if (seeds.isEmpty()) {
            search();
        }
        seeds.forEach(this::replay);
        return failures.get() == 0 ? 0 : 1;
    }

    private void replay(long seed) {
        Result result = Run.of(plan(seed), true);
        if (traced) {
            System.out.println(String.join("\n", result.trace()));
        }
        System.out.println("Seed " + seed + " has the trace hash " + result.hash());
        result.misses()
                .forEach(
                        (kind, all) ->
                                System.out.println(
                                        "EXCUSED "
                                                + kind
                                                + " ("
                                                + all.size()
                                                + "), first "
                                                + all.getFirst()));
        report(result, Objects.requireNonNullElse(reduceRuns, 0));
    }

    private void search() {
        long first = firstSeed != null ? firstSeed : new Random().nextLong(1L << 40);
        System.out.println("First seed: " + first);
        Iterator<Plan> plans =
                Stream.iterate(first, seed -> seed + 1)
                        .map(this::plan)
                        .filter(this::isSelected)
                        .limit(runsMax != null ? runsMax : Long.MAX_VALUE)
                        .iterator();
        Summary summary = new Summary();
        long cpuBefore = cpuMillis();
        long startedAt = System.nanoTime();
        double nanosMax =
                60e9
                        * (minutes != null
                                ? minutes
                                : runsMax != null ? Double.POSITIVE_INFINITY : 10);
        Runnable worker =
                () -> {
                    while (System.nanoTime() - startedAt < nanosMax
                            && failures.get() < failuresMax
                            && (faultsMax == null || summary.faults() < faultsMax)
                            && next(plans) instanceof Plan plan) {
                        Result result = Run.of(plan, traceDirectory != null);
                        if (summary.add(result) % PROGRESS_RUNS == 0) {
                            System.out.printf(
                                    "%d runs and %d faults in %d CPU-seconds%n",
                                    summary.runs(),
                                    summary.faults(),
                                    (cpuMillis() - cpuBefore) / 1_000);
                        }
                        report(result, Objects.requireNonNullElse(reduceRuns, 100));
                    }
                };
        Stream.generate(
                        () ->
                                CompletableFuture.runAsync(
                                        worker, Thread.ofPlatform().daemon()::start))
                .limit(threads)
                .toList()
                .forEach(CompletableFuture::join);
        long cpuMillis = 1 + cpuMillis() - cpuBefore;
        System.out.printf(
                "%s%n%d CPU-seconds, %d faults per core-hour, %d failed runs%n",
                summary,
                cpuMillis / 1_000,
                summary.faults() * 3_600_000 / cpuMillis,
                failures.get());
    }

    private boolean isSelected(Plan plan) {
        return namesOf(plan).containsAll(required) && Collections.disjoint(namesOf(plan), excluded);
    }

    private synchronized @Nullable Plan next(Iterator<Plan> plans) {
        return plans.hasNext() ? plans.next() : null;
    }

    private static long cpuMillis() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    }

    private Plan plan(long seed) {
        Plan plan = Plan.of(seed, new Plan.Size(nodes, shards)).withTiming(schedule, seconds);
        return only == null
                ? plan
                : plan.without(
                        plan.parts().stream().filter(part -> !only.contains(part.name())).toList());
    }

    private void report(Result result, int runs) {
        result.degradations()
                .forEach(
                        (kind, all) -> {
                            String heading = "DEGRADED " + kind + " (" + all.size() + "), first";
                            save(
                                    result,
                                    kind.name(),
                                    describe(heading, result.plan(), all.getFirst(), List.of()));
                            System.out.println(
                                    describe(
                                            heading,
                                            result.plan(),
                                            all.getFirst(),
                                            result.trace()));
                        });
        result.failure()
                .ifPresent(
                        violation -> {
                            failures.incrementAndGet();
                            save(
                                    result,
                                    violation.check().name(),
                                    describe(result.plan(), violation, List.of()));
                            System.out.println(describe(result.plan(), violation, result.trace()));
                            if (runs > 0) {
                                Check check = violation.check();
                                Result reduced =
                                        Run.of(
                                                Reducer.reduce(
                                                        result.plan(),
                                                        plan ->
                                                                Run.of(plan, false)
                                                                        .violationOf(check)
                                                                        .isPresent(),
                                                        runs),
                                                true);
                                System.out.println(
                                        reduced.violationOf(check)
                                                .map(
                                                        same ->
                                                                "Reduced: "
                                                                        + describe(
                                                                                reduced.plan(),
                                                                                same,
                                                                                reduced.trace()))
                                                .orElse(
                                                        "The replay passed, so the run is not deterministic."));
                            }
                        });
    }

    private void save(Result result, String name, String description) {
        if (traceDirectory != null) {
            try {
                Files.writeString(
                        Files.createDirectories(traceDirectory)
                                .resolve(name + "-" + result.plan().seed() + ".txt"),
                        description + "\n" + String.join("\n", result.trace()) + "\n");
            } catch (IOException e) {
                System.err.println("cannot save the trace in " + traceDirectory + ": " + e);
            }
        }
    }

    static String describe(Plan plan, Finding violation, List<String> trace) {
        return describe("FAILED", plan, violation, trace);
    }

    private static String describe(String heading, Plan plan, Finding finding, List<String> trace) {
        return heading
                + " "
                + finding
                + "\n  Replay: .ci/simulate --seed "
                + plan.seed()
                + (plan.parts().equals(Plan.of(plan.seed(), plan.size()).parts())
                        ? ""
                        : " --only "
                                + (plan.parts().isEmpty()
                                        ? "NONE"
                                        : String.join(",", namesOf(plan))))
                + (plan.size().nodes() == 0 ? "" : " --nodes " + plan.nodes())
                + (plan.size().shards() == 0 ? "" : " --shards " + plan.shards())
                + (plan.schedule() == 0 ? "" : " --schedule " + plan.schedule())
                + (plan.seconds() == Plan.SECONDS ? "" : " --seconds " + plan.seconds())
                + Trace.about(finding, trace).stream()
                        .map(line -> "\n    " + line)
                        .collect(Collectors.joining());
    }

    private static List<String> namesOf(Plan plan) {
        return plan.parts().stream().map(Enum::name).toList();
    }
}
