package io.carillon.auth.password;

import io.carillon.loop.AnyThread;
import io.carillon.timing.Durations;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the outcomes of log-ins by password or SCRAM.
 *
 * @param accepted the password was right
 * @param remembered it was, and needed no hash
 * @param refused it was not, or there is no such user
 * @param heldOff not looked at after too many failures; those with a token or by webhook, too
 * @param busy not looked at because too many were waiting
 * @param checks how long hashes took, without the wait for their turn
 */
@AnyThread
public record LoginCounts(
        LongAdder accepted,
        LongAdder remembered,
        LongAdder refused,
        LongAdder heldOff,
        LongAdder busy,
        Durations checks) {
    public LoginCounts() {
        this(
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new Durations());
    }
}
