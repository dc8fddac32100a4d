package io.carillon.api.cli;

import java.time.Duration;
import picocli.CommandLine.Option;

/** The options of a read-only command, which can repeat. */
class WatchOptions {
    private static final String CLEAR = "\033[H\033[J";

    @Option(
            names = {"-w", "--watch"},
            arity = "0..1",
            fallbackValue = "2",
            defaultValue = "0",
            paramLabel = "SECONDS",
            description = "Refresh at this interval (default: 2 seconds).")
    double seconds;

    /** Runs once, or repeatedly until interrupted. */
    final void run(Carillonctl ctl, Runnable look) {
        if (seconds <= 0) {
            look.run();
            return;
        }
        while (true) {
            if (ctl.out().screen().terminal()) {
                ctl.out().raw(CLEAR);
            }
            look.run();
            try {
                Thread.sleep(Duration.ofMillis((long) (seconds * 1_000)));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
