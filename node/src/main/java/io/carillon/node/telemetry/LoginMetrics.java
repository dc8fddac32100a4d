package io.carillon.node.telemetry;

import io.carillon.auth.password.LoginCounts;
import io.carillon.metrics.BrokerMetrics;
import io.carillon.metrics.DurationTable;
import io.carillon.metrics.Metric;
import io.carillon.metrics.Table;
import java.util.List;

/** Binds the metrics of log-ins with a password. */
public final class LoginMetrics {
    private LoginMetrics() {}

    public static void count(BrokerMetrics.Builder metrics, LoginCounts logins) {
        metrics.read(Metric.LOGINS_ACCEPTED, logins.accepted()::sum)
                .read(Metric.LOGINS_REMEMBERED, logins.remembered()::sum)
                .read(Metric.LOGINS_REFUSED, logins.refused()::sum)
                .read(Metric.LOGINS_HELD_OFF, logins.heldOff()::sum)
                .read(Metric.LOGINS_BUSY, logins.busy()::sum);
    }

    public static Table table(LoginCounts logins) {
        return new DurationTable(
                "password.check.seconds",
                "Time to hash and verify a password, excluding queueing",
                () -> List.of(logins.checks()));
    }
}
