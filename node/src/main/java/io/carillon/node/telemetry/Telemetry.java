package io.carillon.node.telemetry;

import io.carillon.config.CarillonConfig;
import io.carillon.config.Version;
import io.carillon.config.node.HttpKeys;
import io.carillon.config.node.NodeKeys;
import io.carillon.loop.AnyThread;
import io.carillon.metrics.BrokerMetrics;
import io.carillon.metrics.Metric;
import io.carillon.metrics.PrometheusPage;
import io.carillon.metrics.Readiness;
import io.carillon.metrics.Table;
import io.carillon.net.http.HttpEndpoint;
import io.carillon.node.deployment.StartException;
import io.carillon.storage.Store;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Serves the node's metrics and health over HTTP. */
@AnyThread
public final class Telemetry implements AutoCloseable {
    private static final long STORE_CHECK_SECONDS = 1;

    private record Http(PrometheusPage page, HttpEndpoint endpoint) {}

    private final Readiness readiness;
    private final Optional<Http> http;
    private final ScheduledFuture<?> storeChecks;

    private Telemetry(Readiness readiness, Optional<Http> http, ScheduledFuture<?> storeChecks) {
        this.readiness = readiness;
        this.http = http;
        this.storeChecks = storeChecks;
    }

    /**
     * Opens the HTTP endpoint, if there is to be one; the node is not ready yet.
     *
     * @throws StartException if its address cannot be bound
     */
    public static Telemetry start(
            CarillonConfig config,
            BrokerMetrics metrics,
            Supplier<List<String>> standing,
            Readiness readiness,
            Store store,
            ScheduledExecutorService timer)
            throws StartException {
        readiness.notReady("start", "the node is starting");
        Optional<Http> http =
                config.get(HttpKeys.ENABLED)
                        ? Optional.of(open(config, metrics, standing, readiness))
                        : Optional.empty();
        ScheduledFuture<?> storeChecks =
                timer.scheduleAtFixedRate(
                        () -> check(store, readiness), 0, STORE_CHECK_SECONDS, TimeUnit.SECONDS);
        return new Telemetry(readiness, http, storeChecks);
    }

    /** Shows more of the node's numbers. */
    public Telemetry show(List<Table> tables) {
        http.ifPresent(open -> tables.forEach(open.page()::show));
        return this;
    }

    /** The node serves clients. */
    public void ready(Supplier<Map<String, Instant>> certificates) {
        if (http.isPresent() && !certificates.get().isEmpty()) {
            PrometheusPage page = http.get().page();
            page.show(
                    Metric.CERTIFICATE_EXPIRY,
                    () -> Collections.min(certificates.get().values()).getEpochSecond());
            page.show(CertificateMetrics.table(certificates));
        }
        readiness.ready("start");
    }

    /** Where the endpoint listens, if there is one. */
    public Optional<InetSocketAddress> address() {
        return http.map(open -> open.endpoint().address());
    }

    @Override
    public void close() {
        storeChecks.cancel(false);
        http.ifPresent(
                open -> {
                    open.endpoint().close();
                    open.page().close();
                });
    }

    private static Http open(
            CarillonConfig config,
            BrokerMetrics metrics,
            Supplier<List<String>> standing,
            Readiness readiness)
            throws StartException {
        PrometheusPage page = new PrometheusPage(metrics, config.get(NodeKeys.NAME), Version.TEXT);
        page.show(Metric.READY, () -> readiness.reasons().isEmpty() ? 1 : 0);
        try {
            return new Http(
                    page,
                    HttpEndpoint.open(config.get(HttpKeys.BIND), page::text, standing, readiness));
        } catch (IOException e) {
            page.close();
            throw new StartException(
                    e.getMessage()
                            + "; choose another address for http.bind, or set http.enabled to"
                            + " false");
        }
    }

    private static void check(Store store, Readiness readiness) {
        String failure = store.failure();
        if (failure != null) {
            readiness.notReady("store", failure);
        }
    }
}
