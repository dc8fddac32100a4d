package io.carillon.shard.lifecycle;

import io.carillon.cluster.FailureTimeout;
import io.carillon.cluster.lease.LeaseTerms;
import io.carillon.metadata.Capability;
import io.carillon.shard.state.ShardContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds back a new connection until the former ones of its client id are told nothing more: each of
 * them says that it has ended, or is not waited for any longer. Time is counted in ticks: the clock
 * of a machine may jump, and a node that is out of reach goes on all the same. Bounded by the
 * connections that are replaced within that time. On the shard's loop.
 */
final class TakeoverBarrier {
    /** A link that fails in one direction renews its node's lease until it closes, after 3.5 s. */
    private static final long DETECTION_MILLIS = 4_000;

    private static final long ANNOUNCE_MILLIS_MAX = 1_000;

    private static final long LOOK_MILLIS = 100;

    private final ShardContext shard;
    private final LongConsumer onLost;
    private final Map<String, Former> formers = new HashMap<>();

    /** Whether connections that have not announced themselves are waited for no longer. */
    private boolean allAnnounced;

    private int rolls;

    /** The connections of a client id that were told to close, by attachment. */
    private static final class Former {
        final Set<Long> open = new HashSet<>();

        /** Those of them that have not announced themselves, by what they are called. */
        final Map<Long, Long> unannounced = new HashMap<>();

        int ticks;
        @Nullable Runnable then;
    }

    /**
     * Reports to {@code onLost} the attachment of a former connection that will never announce
     * itself.
     */
    TakeoverBarrier(ShardContext shard, LongConsumer onLost) {
        this.onLost = onLost;
        this.shard = shard;
    }

    /** How long an unreachable node may keep serving its connections. */
    static long millisMax(ShardContext shard) {
        FailureTimeout timeout = shard.routeAnnouncer().failureTimeout();
        LeaseTerms full = LeaseTerms.of(timeout);
        LeaseTerms terms =
                shard.settings().features().allows(Capability.SHORT_LEASE)
                        ? full.shortened()
                        : full;
        return timeout.scale(DETECTION_MILLIS) + terms.millis();
    }

    /** A connection that was let in is told to close. */
    void closing(String clientId, long attachment) {
        Former former = formers.computeIfAbsent(clientId, _ -> new Former());
        former.open.add(attachment);
        former.ticks = 0;
    }

    /**
     * A connection that a former leader let in has not announced itself yet: when it does, it is
     * told to close. It is not waited for once its node is gone, nor for longer than a second after
     * all nodes have announced what they have.
     *
     * @param connection what it is called
     */
    void unannounced(String clientId, long attachment, long connection) {
        closing(clientId, attachment);
        Objects.requireNonNull(formers.get(clientId)).unannounced.put(connection, attachment);
        look(clientId, attachment, connection);
    }

    /**
     * A connection repeats its CONNECT. Returns its attachment if a former leader accepted it and
     * it has been replaced since, or else 0.
     */
    long asks(String clientId, long connection) {
        Former former = formers.get(clientId);
        Long attachment = former == null ? null : former.unannounced.remove(connection);
        if (attachment == null) {
            return 0;
        }
        ended(clientId, attachment);
        return attachment;
    }

    /**
     * Whether all nodes have announced their connections. One that is not announced by then may
     * just have heard that a former leader let it in: it is waited for a bit longer.
     */
    void reattachOver(boolean answered) {
        int roll = ++rolls;
        allAnnounced = false;
        if (answered) {
            shard.schedule(ANNOUNCE_MILLIS_MAX, () -> allAnnounced |= roll == rolls);
        }
    }

    private void look(String clientId, long attachment, long connection) {
        Former former = formers.get(clientId);
        if (former == null || !former.open.contains(attachment)) {
            return;
        }
        if (!allAnnounced && shard.routeAnnouncer().isThere(connection)) {
            shard.schedule(LOOK_MILLIS, () -> look(clientId, attachment, connection));
        } else {
            shard.whenWritable(() -> onLost.accept(attachment));
            ended(clientId, attachment);
        }
    }

    /** A connection has ended. */
    void ended(String clientId, long attachment) {
        Former former = formers.get(clientId);
        if (former != null && former.open.remove(attachment) && former.open.isEmpty()) {
            open(clientId);
        }
    }

    /**
     * Runs the task once no former connection of the client is open, or it is too late for that. An
     * earlier task of the same client is forgotten: the connection that waited with it is replaced
     * itself.
     */
    void whenEnded(String clientId, Runnable then) {
        Former former = formers.get(clientId);
        if (former == null) {
            then.run();
        } else {
            former.then = then;
        }
    }

    /** Called about once a second: a node that does not answer is not waited for. */
    void tick() {
        if (formers.isEmpty()) {
            return;
        }
        long ticksMax = Math.ceilDiv(millisMax(shard), 1_000) + 1;
        List<String> late = new ArrayList<>();
        formers.forEach(
                (clientId, former) -> {
                    if (++former.ticks >= ticksMax) {
                        late.add(clientId);
                    }
                });
        late.forEach(this::open);
    }

    private void open(String clientId) {
        Former former = formers.remove(clientId);
        if (former != null && former.then != null) {
            former.then.run();
        }
    }
}
