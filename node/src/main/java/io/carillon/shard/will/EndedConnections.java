package io.carillon.shard.will;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Connections whose wills are due or out, by what they are called: one that was told of in vain,
 * and is told of again when its node is back in reach, is not let in, and has no second will. The
 * row of such a will outlasts it for a while, so the next leader knows of it, too. Bounded by
 * {@value #KEPT_MAX}, and the wills that are under way. Time is counted in ticks of about a second,
 * since a clock may be set forward. On the shard's loop.
 */
final class EndedConnections {
    /** Far longer than any node goes on asking for a connection that nobody has let in. */
    static final long KEPT_TICKS = 60;

    /** The oldest are forgotten first. */
    static final int KEPT_MAX = 4_096;

    /** Those that are kept, and those whose wills are not stored yet. */
    private final Set<Long> callers = new HashSet<>();

    private final Deque<Kept> kept = new ArrayDeque<>();

    private record Kept(long caller, long session, long untilTick) {}

    /** Connections without a name of their own, as on a node alone, are not told of again. */
    static boolean isNamed(long caller) {
        return caller != 0;
    }

    void add(long caller) {
        if (isNamed(caller)) {
            callers.add(caller);
        }
    }

    boolean has(long caller) {
        return callers.contains(caller);
    }

    /** It had said goodbye. */
    void remove(long caller) {
        callers.remove(caller);
    }

    /**
     * Nothing but its name is left in the row of the will.
     *
     * @param session the number of that row
     */
    void keep(long caller, long session, long tick) {
        callers.add(caller);
        kept.add(new Kept(caller, session, tick + KEPT_TICKS));
    }

    /** The numbers of the rows that are not to be kept any longer. */
    List<Long> takeOver(long tick) {
        List<Long> over = new ArrayList<>();
        while (kept.size() > KEPT_MAX || !kept.isEmpty() && kept.getFirst().untilTick() <= tick) {
            Kept oldest = kept.removeFirst();
            callers.remove(oldest.caller());
            over.add(oldest.session());
        }
        return over;
    }
}
