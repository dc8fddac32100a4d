package io.carillon.shard.retained;

import io.carillon.mqtt.packet.Message;
import io.carillon.session.PublishOutcome;
import io.carillon.shard.state.ShardContext;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A retained QoS 2 message that was routed more than once. The store and a clean session may have
 * taken it from different attempts, and so end up with different values.
 *
 * @param delivered whether the last attempt also went to clean sessions
 */
public record RepeatedWrite(
        ShardContext shard, Message message, boolean delivered, PublishOutcome outcome) {
    /** Corrects the subscribers from the stored value. On the shard's loop. */
    public void correctSubscribers() {
        if (outcome.isSuccess() || outcome instanceof PublishOutcome.Dropped) {
            shard.readRetained(message.topic(), this::compare);
        }
    }

    private void compare(@Nullable Message row) {
        if (row == null && (message.expired(shard.now()) || !outcome.isSuccess())) {
            return; // the message is absent, but not because it was deleted
        }
        Message stored = row == null ? Message.of(message.topic(), new byte[0]) : row;
        if (!delivered || !Arrays.equals(stored.payload(), message.payload())) {
            shard.publisher().get().correct(stored);
        }
    }
}
