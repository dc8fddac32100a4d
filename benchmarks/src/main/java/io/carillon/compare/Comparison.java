package io.carillon.compare;

import io.carillon.bench.picture.Numbers;
import io.carillon.bench.report.ProcessUsage;
import io.carillon.testing.HarnessException;
import io.carillon.testing.ManagedProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs all workloads on all brokers. Each round runs every workload on every broker in turn, so
 * that a temporary slowdown of the machine does not penalize one broker. One thread.
 */
final class Comparison {
    private static final double MICROS_PER_NANO = 1e-3;
    private static final int TRIES = 3;

    private final BrokerPool pool;
    private final List<ExternalBroker> given;
    private final Generator generator;
    private final Path raw;
    private final Results results = new Results();

    Comparison(BrokerPool pool, List<ExternalBroker> given, Generator generator, Path raw) {
        this.pool = pool;
        this.given = given;
        this.generator = generator;
        this.raw = raw;
    }

    /** Runs to the end; a run that fails is an outcome too. */
    Results run(List<LoadCase> loads, int rounds, int restSeconds) throws InterruptedException {
        List<LoadCase> alone =
                loads.stream().filter(load -> !load.section().isClustered()).toList();
        interleave(alone.stream().filter(load -> !load.fresh()).toList(), rounds);
        if (restSeconds > 0 && !results.outcomes().isEmpty()) {
            TimeUnit.SECONDS.sleep(restSeconds);
            results.atRest(pool.memoryBytes());
        }
        interleave(alone.stream().filter(LoadCase::fresh).toList(), rounds);
        // An idle cluster uses too many resources to stay up while another broker is measured.
        List<LoadCase> clustered =
                loads.stream().filter(load -> load.section().isClustered()).toList();
        for (Broker broker : pool.brokers()) {
            pool.close();
            for (int round = 1; round <= rounds; round++) {
                for (LoadCase load : clustered) {
                    measureManaged(load, broker, round);
                }
            }
        }
        return results;
    }

    private void interleave(List<LoadCase> loads, int rounds) throws InterruptedException {
        for (int round = 1; round <= rounds; round++) {
            for (LoadCase load : loads) {
                for (Broker broker : inTurn(pool.brokers(), round)) {
                    measureManaged(load, broker, round);
                }
                for (ExternalBroker broker : inTurn(given, round)) {
                    add(load, measureExternal(load, broker, round));
                }
            }
        }
    }

    /** Reverses the order in every other round, so that no broker is always first. */
    static <T> List<T> inTurn(List<T> brokers, int round) {
        return round % 2 == 1 ? brokers : brokers.reversed();
    }

    private void measureManaged(LoadCase load, Broker broker, int round)
            throws InterruptedException {
        if (!broker.takes(load)) {
            return;
        }
        if (load.name().endsWith(SummaryTable.KILL)) {
            add(load, measureKill(load, broker, round));
            return;
        }
        try {
            add(load, measureUndisturbed(load, broker, round));
        } catch (HarnessException e) {
            String cause = pool.alive(broker.name()) ? "" : "the broker has ended: ";
            add(load, Outcome.failed(load.name(), broker.name(), round, cause + e.getMessage()));
        }
    }

    private Outcome measureKill(LoadCase load, Broker broker, int round)
            throws InterruptedException {
        try (ManagedProcess _ = generator.background(load, pool.target(broker, load))) {
            RunReport report = FailoverProbes.measure(pool.nodes(broker));
            return new Outcome(load.name(), broker.name(), round, Optional.of(report), "", 0, 0);
        } catch (HarnessException e) {
            return Outcome.failed(load.name(), broker.name(), round, "" + e.getMessage());
        } finally {
            pool.discard(broker);
        }
    }

    /** Measures a broker, and repeats the run if the idle brokers used CPU meanwhile. */
    private Outcome measureUndisturbed(LoadCase load, Broker broker, int round)
            throws InterruptedException {
        for (int tries = 1; ; tries++) {
            Outcome outcome = measure(broker.share(load), pool.target(broker, load), round);
            boolean faulty = !outcome.report().orElseThrow().faults().isEmpty();
            if (outcome.othersCores() <= BrokerPool.IDLE_CORES_MAX || faulty || tries == TRIES) {
                return outcome;
            }
        }
    }

    private Outcome measureExternal(LoadCase load, ExternalBroker broker, int round)
            throws InterruptedException {
        try {
            return measure(load, Target.of(broker), round);
        } catch (HarnessException e) {
            return Outcome.failed(load.name(), broker.name(), round, "" + e.getMessage());
        }
    }

    private Outcome measure(LoadCase load, Target target, int round) throws InterruptedException {
        Path json = raw.resolve(load.name() + "-" + target.name() + "-" + round + ".json");
        pool.awaitIdle(target.name());
        if (!load.timed()) {
            generator.warmUp(load, target, json, round == 1);
        }
        long othersBefore = pool.othersMicros(target.name());
        long began = System.nanoTime();
        RunReport report = generator.run(load, target, json);
        double micros = (System.nanoTime() - began) * MICROS_PER_NANO;
        double others = (pool.othersMicros(target.name()) - othersBefore) / micros;
        return new Outcome(
                load.name(),
                target.name(),
                round,
                Optional.of(report),
                "",
                memoryBytes(target),
                others);
    }

    private static long memoryBytes(Target target) {
        if (target.pid().isEmpty()) {
            return 0;
        }
        try {
            return ProcessUsage.of(target.pids()).residentBytes();
        } catch (IOException e) {
            throw new HarnessException("the broker has ended after the run", e);
        }
    }

    private void add(LoadCase load, Outcome outcome) {
        results.add(outcome);
        StringBuilder line = new StringBuilder();
        line.append(outcome.round()).append("  ");
        line.append(String.format("%-14s %-15s ", outcome.load(), outcome.broker()));
        outcome.report().ifPresent(report -> line.append(describe(load, report)));
        System.err.println(line.append(outcome.failure()));
    }

    private static String describe(LoadCase load, RunReport report) {
        StringBuilder words = new StringBuilder();
        for (Figure figure : load.figures()) {
            words.append(
                    " %s %s/s %s µs"
                            .formatted(
                                    figure.title(),
                                    Numbers.brief(
                                            report.number(figure.rateKey()).orElse(Double.NaN)),
                                    Numbers.brief(
                                            report.number(figure.cpuKey()).orElse(Double.NaN))));
        }
        return words + (report.faults().isEmpty() ? "" : "  " + report.faults());
    }
}
