package io.carillon.shard.lifecycle;

import io.carillon.metadata.Capability;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.ClientChannel;
import io.carillon.shard.api.Liveness;
import io.carillon.shard.state.ShardContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * Holds a CONNECT that would replace a connection or a session until its node has reported whether
 * the client still waits. A client closes an attempt before it makes the next, so this needs no
 * clock. Bounded by the connections. On the shard's loop.
 */
final class ConnectProbes {
    /** A node that has lost its link repeats the CONNECT anyway. */
    private static final int TICKS_MAX = 30;

    private final ShardContext shard;
    private final BiConsumer<AttachRequest, Liveness> responded;

    /** By client ID, in order of arrival. */
    private final Map<String, List<Probe>> pending = new LinkedHashMap<>();

    private long ticks;

    private record Probe(AttachRequest request, long tick) {}

    ConnectProbes(ShardContext shard, BiConsumer<AttachRequest, Liveness> responded) {
        this.shard = shard;
        this.responded = responded;
    }

    boolean holds(String clientId) {
        return pending.containsKey(clientId);
    }

    /** Returns false if the connection cannot be probed. */
    boolean hold(AttachRequest request) {
        Probe probe = new Probe(request, ticks);
        boolean supported =
                !shard.settings().isClustered()
                        || shard.settings().features().allows(Capability.CONNECT_PROBES);
        if (!supported
                || !request.channel().probe(state -> shard.later(() -> received(probe, state)))) {
            return false;
        }
        pending.computeIfAbsent(request.clientId(), _ -> new ArrayList<>(1)).add(probe);
        return true;
    }

    private void received(Probe probe, Liveness state) {
        if (state == Liveness.WAITING) {
            decide(probe, state);
        } else {
            // A sensor's previous connection may await its commit, and must publish first.
            shard.onceStored(() -> decide(probe, state));
        }
    }

    private void decide(Probe probe, Liveness state) {
        List<Probe> ofClient = pending.getOrDefault(probe.request().clientId(), List.of());
        int position = ofClient.indexOf(probe);
        if (position < 0) {
            return;
        }
        if (state == Liveness.WAITING) {
            // Of two clients that wait, the later one wins, whichever responds first.
            for (Probe earlier : List.copyOf(ofClient.subList(0, position))) {
                remove(earlier).close(ReasonCode.SESSION_TAKEN_OVER, Attachments.TAKEN_OVER);
            }
        }
        remove(probe);
        responded.accept(probe.request(), state);
    }

    /** Called about once a second. */
    void tick() {
        ticks++;
        rejectUpTo(
                ticks - TICKS_MAX,
                ReasonCode.SERVER_UNAVAILABLE,
                "the node is not responding; try again later");
    }

    void rejectAll(ReasonCode reason, String cause) {
        rejectUpTo(ticks, reason, cause);
    }

    private void rejectUpTo(long tick, ReasonCode reason, String cause) {
        List<Probe> due =
                pending.values().stream()
                        .flatMap(List::stream)
                        .filter(probe -> probe.tick() <= tick)
                        .toList();
        due.forEach(probe -> remove(probe).refused(reason, cause));
    }

    private ClientChannel remove(Probe probe) {
        String clientId = probe.request().clientId();
        List<Probe> ofClient = Objects.requireNonNull(pending.get(clientId));
        ofClient.remove(probe);
        if (ofClient.isEmpty()) {
            pending.remove(clientId);
        }
        return probe.request().channel();
    }
}
