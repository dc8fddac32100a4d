package io.carillon.shard.api;

import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.record.Principal;
import java.util.List;

/**
 * A session of another broker, with one part of its queue.
 *
 * @param expirySeconds the session expiry interval, above 0
 * @param inFlight the messages that were sent but not completed, in order; only in the first part
 * @param queue the unsent messages from {@code queueOffset} on
 * @param queueLength the number of unsent messages in all parts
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
     * @param seq a queue position that yields the packet identifier that the client knows
     * @param released true if only PUBREL remains to be sent
     */
    public record Unfinished(long seq, Publish publish, boolean released) {}

    public boolean isFirst() {
        return queueOffset == 0;
    }

    public boolean isLast() {
        return queueOffset + queue.size() == queueLength;
    }
}
