package io.carillon.simulation.mutation;

import io.carillon.simulation.mutation.Trials.Outcome;
import io.carillon.simulation.random.Verdict;
import io.carillon.simulation.random.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command behind {@code .ci/simulate mutations}. */
@Command(
        name = ".ci/simulate mutations",
        sortOptions = false,
        showDefaultValues = true,
        description = "Plants random bugs in the broker, and prints how many the simulator finds.")
public final class MutationScore implements Callable<Integer> {
    private static final Pattern SCOPE =
            Pattern.compile(
                    "io\\.carillon\\.(shard|session|peers|delivery|cluster\\.replication\\.raft\\.store)\\.(?!.*Invariant).*");

    @Option(names = "--count", description = "The size of the sample.")
    int count = 30;

    @Option(names = "--sample", description = "The seed that draws the sample; random by default.")
    @Nullable Long sampleSeed;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "NAME",
            description = "Run these mutations instead of a sample.")
    List<String> only = List.of();

    @Option(
            names = "--coverage",
            paramLabel = "SEEDS",
            description = "Sample from what so many seeds reach.")
    int coverageSeeds = 40;

    @Option(
            names = "--alone",
            paramLabel = "SEEDS",
            description = "Seeds on which each mutation runs alone.")
    int aloneSeeds = 4;

    @Option(
            names = "--together",
            paramLabel = "SEEDS",
            description = "Seeds on which all survivors then run together.")
    int togetherSeeds = 150;

    @Option(names = "--seconds", description = "Simulated time with faults in each run.")
    int seconds = Plan.SECONDS;

    @Option(
            names = "--journal",
            paramLabel = "DIRECTORY",
            description = "Keeps the outcomes, so that the same sample resumes.")
    Path directory = Path.of("node/target/mutations");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new MutationScore()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, ReflectiveOperationException {
        if (count < 1
                || seconds < 1
                || coverageSeeds < (only.isEmpty() ? 1 : 0)
                || aloneSeeds < 0
                || togetherSeeds < 0) {
            System.err.println(
                    "--count, --seconds and --coverage must be positive, and --alone and --together at least 0");
            return 2;
        }
        List<Mutation> all =
                Mutations.in(
                        ClassFiles.list("classes").stream()
                                .filter(SCOPE.asMatchPredicate())
                                .toList());
        List<Mutation> named = all.stream().filter(each -> only.contains(each.name())).toList();
        if (named.size() < Set.copyOf(only).size()) {
            System.err.println(
                    "--only matches just "
                            + named
                            + "; names contain line numbers, so use the commit that printed them");
            return 2;
        }
        Trials trials =
                new Trials(
                        all,
                        Verdict.class,
                        seconds,
                        Files.createDirectories(directory)
                                .resolve(ClassFiles.checksum() + "-" + seconds + ".jsonl"));
        List<Outcome> coverage = measureCoverage(trials);
        List<Mutation> sample = only.isEmpty() ? draw(all, coverage) : named;

        Search search =
                new Search(
                        trials,
                        sample,
                        (mutation, outcome) ->
                                System.out.printf(
                                        "found     %s by seed %d: %.150s%n",
                                        mutation, outcome.seed(), outcome.violation()));
        sample.forEach(mutation -> search.alone(mutation, coverage, aloneSeeds));
        System.out.println("Running together: " + search.survivors());
        LongStream.rangeClosed(1, togetherSeeds).forEach(search::together);

        search.survivors().forEach(mutation -> System.out.println("survived  " + mutation));
        System.out.printf(
                "The simulator found %d of %d mutations. Each survivor is either harmless or missed.%n",
                sample.size() - search.survivors().size(), sample.size());
        return 0;
    }

    private List<Outcome> measureCoverage(Trials trials) {
        List<Outcome> passed = new ArrayList<>();
        for (long seed = 1; seed <= coverageSeeds; seed++) {
            Outcome outcome = trials.run(seed, List.of());
            if (outcome.failed()) {
                System.out.println(
                        "Skipping seed "
                                + seed
                                + ", which fails without a mutation: "
                                + outcome.violation());
            } else {
                passed.add(outcome);
            }
        }
        return passed;
    }

    private List<Mutation> draw(List<Mutation> all, List<Outcome> coverage) {
        long seed = sampleSeed != null ? sampleSeed : new Random().nextInt(1_000_000);
        List<Mutation> reached =
                all.stream()
                        .filter(
                                mutation ->
                                        coverage.stream().anyMatch(each -> each.reached(mutation)))
                        .collect(Collectors.toCollection(ArrayList::new));
        System.out.printf(
                "%d seeds reach %d of %d mutations; drawing --sample %d from those%n",
                coverage.size(), reached.size(), all.size(), seed);
        Collections.shuffle(reached, new SplittableRandom(seed));
        return reached.stream().limit(count).toList();
    }
}
