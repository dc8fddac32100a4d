package io.carillon.record;

import io.carillon.mqtt.packet.Message;
import java.util.Objects;

/**
 * An entry of a dead-letter queue. It is stored as the sink's message with a second {@link Stamp}
 * in front, which holds the time and the reason, so it is an ordinary queue entry to every release.
 *
 * @param message as it was in the sink's queue, with its own stamp
 */
public record RejectedMessage(Message message, long rejectedMillis, String reason) {
    public static RejectedMessage decode(Queued entry) {
        Message stored = Objects.requireNonNull(entry.message());
        Stamp stamp = Objects.requireNonNull(Stamp.of(stored));
        return new RejectedMessage(
                new Message(stored.topic(), stored.payload(), Stamp.without(stored), Message.NEVER),
                stamp.millis(),
                Objects.toString(stamp.client(), ""));
    }

    public Message encode() {
        return new Stamp(rejectedMillis, reason, null).on(message);
    }
}
