package io.carillon.net.http;

import io.carillon.loop.OnEventLoop;
import io.carillon.metrics.PrometheusPage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renders the Prometheus page on a separate thread, because that takes milliseconds and must not
 * delay health checks. The number of pages being rendered or sent is limited; further requests are
 * refused.
 */
@OnEventLoop
final class MetricsPage {
    static final int AT_ONCE_MAX = 8;

    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.metrics");

    private final Supplier<String> text;
    private final Executor maker;
    private int underWay;

    /**
     * @param maker runs one task at a time, and can queue {@value #AT_ONCE_MAX}
     */
    MetricsPage(Supplier<String> text, Executor maker) {
        this.text = text;
        this.maker = maker;
    }

    /**
     * Requests the page. Returns false if too many are in progress. The response comes on another
     * thread, and must be followed by {@link #sent}.
     */
    boolean ask(Consumer<HttpAnswer> answer) {
        if (underWay == AT_ONCE_MAX) {
            return false;
        }
        underWay++;
        maker.execute(() -> answer.accept(make()));
        return true;
    }

    /** Called when a response has been sent, or its connection has closed. */
    void sent() {
        underWay--;
    }

    private HttpAnswer make() {
        try {
            return new HttpAnswer(200, PrometheusPage.CONTENT_TYPE, text.get());
        } catch (RuntimeException e) {
            LOG.error("cannot render the metrics page", e);
            return HttpAnswer.text(500, "the metrics cannot be read; see the node's log\n");
        }
    }
}
