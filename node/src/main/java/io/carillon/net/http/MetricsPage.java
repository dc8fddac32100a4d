package io.carillon.net.http;

import io.carillon.loop.OnEventLoop;
import io.carillon.metrics.PrometheusPage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The page for Prometheus, made on a thread of its own: it takes milliseconds, and health does not
 * wait for it. So many at once are made or on their way to slow readers; whoever asks for one more
 * is told so.
 */
@OnEventLoop
final class MetricsPage {
    static final int AT_ONCE_MAX = 8;

    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.metrics");

    private final Supplier<String> text;
    private final Executor maker;
    private int underWay;

    /**
     * A page that nobody has asked for.
     *
     * @param maker runs one task at a time, and has room for {@value #AT_ONCE_MAX}
     */
    MetricsPage(Supplier<String> text, Executor maker) {
        this.text = text;
        this.maker = maker;
    }

    /**
     * Has the page made; false if too many are under way. After the answer, which comes on another
     * thread, {@link #sent} has to be called.
     */
    boolean ask(Consumer<HttpAnswer> answer) {
        if (underWay == AT_ONCE_MAX) {
            return false;
        }
        underWay++;
        maker.execute(() -> answer.accept(make()));
        return true;
    }

    /** An answer has been taken, or its reader has gone. */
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
