package io.carillon.check.fleet;

import io.carillon.check.load.LoadContext;
import io.carillon.testing.HarnessException;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs work of many clients on the event loop, and waits for as long as it makes progress. */
final class BulkRunner {
    private static final int CONCURRENCY = 200;
    private static final int POLL_MILLIS = 100;
    private static final int STALL_SECONDS = 120;
    private static final long LOG_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final LoadContext context;
    private final Consumer<String> log;

    BulkRunner(LoadContext context, Consumer<String> log) {
        this.context = context;
        this.log = log;
    }

    /** Applies an asynchronous action to all clients, a limited number at a time. */
    void forEach(
            String what,
            List<? extends FleetClient> clients,
            Function<FleetClient, CompletableFuture<Void>> action)
            throws InterruptedException {
        Iterator<? extends FleetClient> remaining = clients.iterator();
        AtomicInteger done = new AtomicInteger();
        Runnable next =
                new Runnable() {
                    @Override
                    public void run() {
                        if (remaining.hasNext()) {
                            action.apply(remaining.next())
                                    .thenRun(done::incrementAndGet)
                                    .thenRunAsync(this, context.loop());
                        }
                    }
                };
        for (int i = 0; i < CONCURRENCY; i++) {
            context.loop().execute(next);
        }
        await(what, clients.size(), done::get);
    }

    /** Waits until {@code progress}, which is read on the event loop, reaches {@code total}. */
    void await(String what, int total, Supplier<Integer> progress) throws InterruptedException {
        long began = context.nanos();
        long advanced = began;
        long logged = began;
        int done = 0;
        while (done < total) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            int before = done;
            done = context.onLoop(progress);
            long now = context.nanos();
            String state =
                    String.format(
                            Locale.ROOT,
                            "fleet: %,d of %,d %s after %.1f s",
                            done,
                            total,
                            what,
                            (now - began) / 1e9);
            if (done > before) {
                advanced = now;
            } else if (now - advanced > TimeUnit.SECONDS.toNanos(STALL_SECONDS)) {
                throw new HarnessException(
                        state
                                + ", and no progress for "
                                + STALL_SECONDS
                                + " s; see the brokers' logs");
            }
            if (done >= total || now - logged > LOG_NANOS) {
                logged = now;
                log.accept(state);
            }
        }
    }
}
