package io.carillon.admin.health;

import io.carillon.api.Refused;
import io.carillon.api.server.ClusterView;
import io.carillon.api.server.NodeFanOut;
import io.carillon.api.v1.Finding;
import io.carillon.loop.AnyThread;
import io.carillon.metrics.Readiness;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The problems for the unauthenticated health route: without client IDs, or the details that name
 * clients and users, and collected at most every few seconds, however often it is called.
 */
@AnyThread
public final class PublicProblems {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.admin");
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long WAIT_MILLIS = 500;
    private static final Set<String> CLIENT_KINDS = Set.of("client", "stream-reader");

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

    static Readiness.Problem describe(Finding problem) {
        return new Readiness.Problem(
                problem.getId(),
                problem.getSeverity().name(),
                problem.getNodesList(),
                withoutClients(problem.getMessage(), problem),
                withoutClients(problem.getEffect(), problem),
                withoutClients(problem.getFix(), problem));
    }

    private static String withoutClients(String text, Finding problem) {
        String rest = text;
        for (Finding.Subject subject : problem.getSubjectsList()) {
            String name = subject.getName();
            if (CLIENT_KINDS.contains(subject.getKind()) && !name.isEmpty()) {
                String cut =
                        name.substring(0, Math.min(name.length(), WarningRule.SUBJECT_LENGTH_MAX));
                String whole =
                        "(?<!\\w)(?:%s|%s)(?!\\w)"
                                .formatted(Pattern.quote(name), Pattern.quote(cut));
                rest = rest.replaceAll(whole, "(hidden)");
            }
        }
        return rest;
    }
}
