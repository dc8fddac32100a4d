package io.carillon.userbench;

import io.carillon.bench.report.ProcessUsage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** The rounds of one operation against one node. */
final class Series {
    interface Operation {
        /** Returns its latency in nanoseconds. */
        long run(SplittableRandom random) throws IOException;
    }

    private final List<Long> pids;
    private final int threads;
    private final Operation operation;
    private final SplittableRandom seeds = new SplittableRandom(1);
    private final List<Double> latencies = new ArrayList<>();
    private final List<Double> cpu = new ArrayList<>();

    Series(long pid, int threads, Operation operation) {
        this.pids = List.of(pid);
        this.threads = threads;
        this.operation = operation;
    }

    void run(long nanos, boolean counted)
            throws IOException, InterruptedException, ExecutionException {
        ProcessUsage before = ProcessUsage.of(pids);
        long end = System.nanoTime() + nanos;
        List<Double> micros = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            var workers =
                    Stream.generate(seeds::split)
                            .limit(threads)
                            .map(random -> pool.submit(() -> repeat(random, end)))
                            .toList();
            for (var worker : workers) {
                micros.addAll(worker.get());
            }
        }
        if (counted) {
            cpu.add((double) ProcessUsage.of(pids).since(before).cpuMicros() / micros.size());
            latencies.add(median(micros));
        }
    }

    private List<Double> repeat(SplittableRandom random, long endNanos) throws IOException {
        List<Double> micros = new ArrayList<>();
        do {
            micros.add(operation.run(random) / 1e3);
        } while (System.nanoTime() - endNanos < 0);
        return micros;
    }

    double latencyMicros() {
        return median(latencies);
    }

    double cpuMicros() {
        return median(cpu);
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
