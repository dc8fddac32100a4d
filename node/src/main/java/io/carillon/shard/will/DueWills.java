package io.carillon.shard.will;

import io.carillon.record.SessionRow;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Wills that are due and have no outcome yet, by client ID. The client's next CONNACK waits for
 * them, or "offline" could overwrite the new connection's "online". On the shard's loop.
 */
final class DueWills {
    /** In seconds. A receiver that does not respond must not keep the client from connecting. */
    private static final int TICKS_MAX = 5;

    private final Map<String, Pending> byClient = new HashMap<>();

    private static final class Pending {
        final Set<Long> wills = new HashSet<>(2);
        int ticks;
        Runnable next = () -> {};
    }

    void add(SessionRow will) {
        byClient.computeIfAbsent(will.clientId(), _ -> new Pending()).wills.add(will.session());
    }

    /** The will is stored, dropped or postponed. */
    void settled(SessionRow will) {
        Pending pending = byClient.get(will.clientId());
        if (pending != null && pending.wills.remove(will.session()) && pending.wills.isEmpty()) {
            byClient.remove(will.clientId());
            pending.next.run();
        }
    }

    /** Only the latest task of a client runs: its connection has replaced the earlier ones. */
    void whenSettled(String clientId, Runnable task) {
        Pending pending = byClient.get(clientId);
        if (pending == null) {
            task.run();
        } else {
            pending.next = task;
        }
    }

    void tick() {
        byClient.values().forEach(pending -> pending.ticks++);
        List<Pending> overdue =
                byClient.values().stream().filter(pending -> pending.ticks >= TICKS_MAX).toList();
        byClient.values().removeIf(pending -> pending.ticks >= TICKS_MAX);
        overdue.forEach(pending -> pending.next.run());
    }
}
