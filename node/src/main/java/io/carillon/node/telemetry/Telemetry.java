package io.carillon.node.telemetry;

import io.carillon.config.CarillonConfig;
import io.carillon.config.node.HttpKeys;
import io.carillon.config.node.NodeKeys;
import io.carillon.loop.AnyThread;
import io.carillon.metrics.BrokerMetrics;
import io.carillon.metrics.Metric;
import io.carillon.metrics.MetricTable;
import io.carillon.metrics.PrometheusPage;
import io.carillon.metrics.Readiness;
import io.carillon.net.http.HttpEndpoint;
import io.carillon.node.deployment.StartException;
import io.carillon.release.Version;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Serves the node's metrics and health over HTTP. */
@AnyThread
public final class Telemetry implements AutoCloseable {

    private record Exporter(PrometheusPage page, Optional<HttpEndpoint> endpoint) {}

    private final Readiness readiness;
    private final Optional<Exporter> exporter;

    private Telemetry(Readiness readiness, Optional<Exporter> exporter) {
        this.readiness = readiness;
        this.exporter = exporter;
    }

    /** Opens the HTTP endpoint if it is enabled, and reports the node as not ready. */
    public static Telemetry start(
            CarillonConfig config,
            BrokerMetrics metrics,
            Supplier<List<String>> standing,
            Readiness readiness)
            throws StartException {
        readiness.notReady("start", "the node is starting");
        Optional<Exporter> exporter =
                config.get(HttpKeys.ENABLED) || config.admin().enabled()
                        ? Optional.of(open(config, metrics, standing, readiness))
                        : Optional.empty();

        return new Telemetry(readiness, exporter);
    }

    public Telemetry show(List<MetricTable> tables) {
        exporter.ifPresent(open -> tables.forEach(open.page()::show));
        return this;
    }

    /** The node serves clients. */
    public void ready(Supplier<Map<String, Instant>> certificates) {
        if (exporter.isPresent() && !certificates.get().isEmpty()) {
            PrometheusPage page = exporter.get().page();
            page.show(
                    Metric.CERTIFICATE_EXPIRY,
                    () -> Collections.min(certificates.get().values()).getEpochSecond());
            page.show(CertificateMetrics.table(certificates));
        }
        readiness.ready("start");
    }

    public Optional<InetSocketAddress> address() {
        return exporter.flatMap(Exporter::endpoint).map(HttpEndpoint::address);
    }

    /** Present if Prometheus or the admin API can read it. */
    public Optional<PrometheusPage> page() {
        return exporter.map(Exporter::page);
    }

    @Override
    public void close() {

        exporter.ifPresent(
                open -> {
                    open.endpoint().ifPresent(HttpEndpoint::close);
                    open.page().close();
                });
    }

    private static Exporter open(
            CarillonConfig config,
            BrokerMetrics metrics,
            Supplier<List<String>> standing,
            Readiness readiness)
            throws StartException {
        PrometheusPage page = new PrometheusPage(metrics, config.get(NodeKeys.NAME), Version.TEXT);
        page.show(Metric.READY, () -> readiness.reasons().isEmpty() ? 1 : 0);
        boolean showsClientIds =
                config.get(HttpKeys.BIND).isLoopback() || config.get(HttpKeys.EXPOSE_CLIENT_IDS);
        try {
            return new Exporter(
                    page,
                    config.get(HttpKeys.ENABLED)
                            ? Optional.of(
                                    HttpEndpoint.open(
                                            config.get(HttpKeys.BIND),
                                            showsClientIds
                                                    ? page::text
                                                    : page::textWithoutClientIds,
                                            standing,
                                            readiness))
                            : Optional.empty());
        } catch (IOException e) {
            page.close();
            throw new StartException(
                    e.getMessage()
                            + "; choose another address for http.bind, or set http.enabled to"
                            + " false");
        }
    }
}
