package io.carillon.node.telemetry;

import io.carillon.metrics.MeterTable;
import io.carillon.metrics.Metric;
import io.carillon.metrics.Table;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;

/** When each certificate of the node expires. */
public final class CertificateMetrics {
    private CertificateMetrics() {}

    public static Table table(Supplier<Map<String, Instant>> expiries) {
        return new MeterTable<>("certificate", expiries)
                .with(
                        Metric.Kind.GAUGE,
                        "tls.expiry.timestamp.seconds",
                        "Expiry of the certificate chain of a configuration section, or with .ca of its CAs, in Unix time",
                        Instant::getEpochSecond);
    }
}
