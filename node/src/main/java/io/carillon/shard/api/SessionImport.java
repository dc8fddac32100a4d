package io.carillon.shard.api;

import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.record.Principal;
import java.util.List;

/**
 * A session of another broker, with a part of its queue.
 *
 * @param expirySeconds how long it waits for its client; above 0
 * @param inFlight sent and not completed, in their order; in the first part only
 * @param queue not sent yet: those from {@code queueOffset} on
 * @param queueLength how many all parts have
 */
public record SessionImport(
        String clientId,
        Principal owner,
        long expirySeconds,
        List<Subscription> subscriptions,
        List<Unfinished> inFlight,
        List<Publish> queue,
        long queueOffset,
        long queueLength) {
    /**
     * A message in flight.
     *
     * @param seq a place in the queue that gives it the packet identifier which the client knows
     * @param released true if PUBREL is what is left to send
     */
    public record Unfinished(long seq, Publish publish, boolean released) {}

    public boolean isFirst() {
        return queueOffset == 0;
    }

    public boolean isLast() {
        return queueOffset + queue.size() == queueLength;
    }
}
