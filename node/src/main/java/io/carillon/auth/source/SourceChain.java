package io.carillon.auth.source;

import io.carillon.auth.Identity;
import io.carillon.auth.Login;
import io.carillon.config.auth.SourceKeys;
import io.carillon.loop.AnyThread;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sources of a node, in the order in which they authorize. */
@AnyThread
public final class SourceChain {
    private static final int PROBE_INTERVAL_TICKS = 10;

    private final List<AuthSource> sources;
    private final int filePosition;
    private final AtomicInteger invalidations = new AtomicInteger();
    private final AtomicInteger ticks = new AtomicInteger();

    /** {@code order} names the sources that come first, and possibly the ACL file. */
    public SourceChain(List<AuthSource> all, List<String> order) {
        List<String> names =
                Stream.concat(order.stream(), all.stream().map(each -> each.config().name()))
                        .distinct()
                        .toList();
        sources =
                all.stream()
                        .sorted(
                                Comparator.comparingInt(
                                        each -> names.indexOf(each.config().name())))
                        .toList();
        filePosition = names.indexOf(SourceKeys.FILE);
        sources.forEach(AuthSource::probe);
    }

    public List<AuthSource> sources() {
        return sources;
    }

    public Map<String, AuthSource> byName() {
        return sources.stream()
                .collect(Collectors.toMap(each -> each.config().name(), each -> each));
    }

    public Optional<AuthSource> find(String name) {
        return Optional.ofNullable(byName().get(name));
    }

    /** The number of sources before the ACL file; -1 if it is not in the chain. */
    int filePosition() {
        return filePosition;
    }

    /** Adds {@link ClientDecisions} if any source authorizes the client. */
    public Identity attach(Login login, Identity client) {
        if (sources.isEmpty()) {
            return client;
        }
        ClientDecisions decisions = new ClientDecisions(this, login, client);
        return decisions.isNeeded() ? client.withExternal(decisions) : client;
    }

    public void invalidate() {
        for (AuthSource each : sources) {
            each.logins().invalidate();
            each.topics().invalidate();
        }
        invalidations.incrementAndGet();
    }

    public int invalidations() {
        return invalidations.get();
    }

    /**
     * Changes every second and with each invalidation. Until then a connection may reuse a
     * decision.
     */
    public int epoch() {
        return ticks.get() + invalidations.get();
    }

    /** Called once a second. */
    public void tick() {
        if (ticks.incrementAndGet() % PROBE_INTERVAL_TICKS == 0) {
            sources.stream()
                    .filter(each -> each.status().failure() != null)
                    .forEach(AuthSource::probe);
        }
    }
}
