package io.carillon.scalebench;

import io.carillon.incident.Tally;
import io.carillon.testing.HarnessException;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;

/** Measures how one cluster distributes each workload. */
record ScaleRun(Target target, LoadOptions load, ScaleTable table) {

    void measure(List<Workload> workloads) throws IOException, InterruptedException {
        target.sample(); // the first scrape is slow
        List<NodeWork> before = target.sample();
        TimeUnit.SECONDS.sleep(Math.min(5, load.seconds));
        List<NodeWork> idle = combine(target.sample(), before, NodeWork::since);
        for (Workload workload : workloads) {
            String name =
                    workload + "-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
            try (Generators generators = new Generators(load);
                    SinkReceiver sink = new SinkReceiver(load.sinkHost, generators::arrived);
                    Closeable _ = define(workload, name, sink.port())) {
                for (int i = 0; i < load.generators; i++) {
                    generators.connect(target, workload.clients(name, i, load));
                }
                measure(workload, generators, idle);
            }
        }
    }

    private void measure(Workload workload, Generators generators, List<NodeWork> idle)
            throws IOException, InterruptedException {
        double rate = workload.countsConnections() ? load.connectRate : load.rate;
        // Each session must exist before it can be resumed.
        generators.runFor(
                rate,
                Math.max(
                        load.seconds / 2.0,
                        workload == Workload.RECONNECTS
                                ? load.generators * load.clients / rate
                                : 0));
        generators.settle();
        generators.waits().reset();
        long warmUp = generators.sum(tally -> tally.delivered);
        List<NodeWork> before = target.sample();
        long begin = System.nanoTime();
        generators.runFor(rate, load.seconds);
        generators.settle();
        double p99Millis = Tally.p99Millis(generators.waits());
        double seconds = (System.nanoTime() - begin) / 1e9;
        List<NodeWork> work =
                combine(
                        combine(target.sample(), before, NodeWork::since),
                        idle,
                        NodeWork::withoutIdleTraffic);
        long operations = generators.sum(tally -> tally.delivered) - warmUp;
        if (operations == 0) {
            throw new HarnessException(
                    workload + " delivered nothing; check the user's permissions: " + generators);
        }
        System.err.println(
                String.join(
                                " | ",
                                table.add(
                                        workload,
                                        operations,
                                        operations / seconds,
                                        p99Millis,
                                        work))
                        + " | "
                        + generators);
    }

    private Closeable define(Workload workload, String name, int sinkPort) {
        String filter = Workload.filter(name);
        return switch (workload) {
            case QUEUE ->
                    target.create(
                            "work-queue",
                            name,
                            "filter=" + filter,
                            "maxInflight=100",
                            "partitions=" + load.partitions);
            case STREAM ->
                    target.create(
                            "stream", name, "filter=" + filter, "partitions=" + load.partitions);
            case SINK ->
                    target.create(
                            "sink",
                            name,
                            "topics=" + filter,
                            "parallel=" + load.partitions,
                            "http.array=true",
                            "http.body=${payloadBase64}",
                            "http.url=http://" + load.sinkHost + ":" + sinkPort);
            case TELEMETRY, COMMANDS, RECONNECTS, CHURN -> () -> {};
        };
    }

    private static List<NodeWork> combine(
            List<NodeWork> one, List<NodeWork> other, BinaryOperator<NodeWork> how) {
        return IntStream.range(0, one.size())
                .mapToObj(i -> how.apply(one.get(i), other.get(i)))
                .toList();
    }
}
