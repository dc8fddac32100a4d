package io.carillon.admin.health;

import io.carillon.api.Refused;
import io.carillon.api.server.ClusterView;
import io.carillon.api.server.NodeFanOut;
import io.carillon.api.v1.Finding;
import io.carillon.loop.AnyThread;
import io.carillon.metrics.Readiness;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The problems for the unauthenticated health route: without their details, which name clients and
 * users, and collected at most every few seconds, however often it is called.
 */
@AnyThread
public final class PublicProblems {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.admin");
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long WAIT_MILLIS = 500;

    private final ClusterView view;
    private volatile List<Readiness.Problem> latest = List.of();
    private CompletableFuture<List<Readiness.Problem>> refresh =
            CompletableFuture.completedFuture(List.of());
    private long refreshNanos = System.nanoTime() - FRESH_NANOS;

    public PublicProblems(NodeFanOut nodes) {
        view = new ClusterView(nodes);
    }

    /** Completes with the previous list while a node is slow to respond. */
    public synchronized CompletableFuture<List<Readiness.Problem>> get() {
        if (refresh.isDone() && System.nanoTime() - refreshNanos >= FRESH_NANOS) {
            refreshNanos = System.nanoTime();
            refresh = CompletableFuture.supplyAsync(this::collect, Thread::startVirtualThread);
        }
        return refresh.exceptionally(_ -> latest)
                .completeOnTimeout(latest, WAIT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private List<Readiness.Problem> collect() {
        try {
            latest =
                    view.cluster().getWarningsList().stream()
                            .map(PublicProblems::describe)
                            .toList();
        } catch (Refused e) {
            LOG.debug("reporting the previous problems", e);
        }
        return latest;
    }

    private static Readiness.Problem describe(Finding problem) {
        return new Readiness.Problem(
                problem.getId(),
                problem.getSeverity().name(),
                problem.getNodesList(),
                problem.getMessage(),
                problem.getEffect(),
                problem.getFix());
    }
}
