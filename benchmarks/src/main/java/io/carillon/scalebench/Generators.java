package io.carillon.scalebench;

import io.carillon.incident.Clients;
import io.carillon.incident.Tally;
import io.carillon.incident.Traffic;
import io.carillon.testing.HarnessException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/** The load of one workload, with a thread for each {@link Traffic}. */
final class Generators implements AutoCloseable {
    private static final int QUIET_SECONDS_MAX = 60;

    private final List<Traffic> all = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Histogram waits = new Histogram(2);
    private final LoadOptions load;

    Generators(LoadOptions load) {
        this.load = load;
    }

    void connect(Target target, Clients clients) throws IOException {
        all.add(new Traffic(target.mqtt(), clients, this::arrived));
    }

    /** Any thread. */
    void arrived(byte[] payload) {
        all.get(ByteBuffer.wrap(payload).getInt() / load.clients).arrivedElsewhere(payload);
    }

    /** Offers that many operations per second until done. */
    void run(double rate, BooleanSupplier done) throws InterruptedException {
        List<Callable<Double>> tasks =
                all.stream()
                        .<Callable<Double>>map(each -> () -> each.run(rate / all.size(), done))
                        .toList();
        for (Future<Double> result : threads.invokeAll(tasks)) {
            if (result.state() == Future.State.FAILED) {
                throw new HarnessException(
                        "the load failed: " + result.exceptionNow(), result.exceptionNow());
            }
        }
        all.forEach(each -> waits.add(each.tally.acknowledgement));
    }

    void runFor(double rate, double seconds) throws InterruptedException {
        long end = System.nanoTime() + (long) (seconds * 1e9);
        run(rate, () -> System.nanoTime() >= end);
    }

    /** Waits for all acknowledged messages, and fails if one is lost. */
    void settle() throws InterruptedException {
        double quietSeconds = 0;
        while (!all.stream().allMatch(Traffic::isSettled)) {
            long before = sum(tally -> tally.delivered);
            runFor(0, 0.1);
            quietSeconds = sum(tally -> tally.delivered) > before ? 0 : quietSeconds + 0.1;
            if (quietSeconds > QUIET_SECONDS_MAX) {
                throw new HarnessException("messages or responses are missing: " + this);
            }
        }
    }

    long sum(ToLongFunction<Tally> count) {
        return all.stream().map(each -> each.tally).mapToLong(count).sum();
    }

    /** The acknowledgement times of all runs since it was reset, in microseconds. */
    Histogram waits() {
        return waits;
    }

    @Override
    public String toString() {
        return all.stream().map(Traffic::toString).collect(Collectors.joining("; "));
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        for (Traffic each : all) {
            each.close();
        }
    }
}
