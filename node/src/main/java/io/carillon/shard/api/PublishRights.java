package io.carillon.shard.api;

import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.Author;
import java.util.concurrent.CompletableFuture;

/** Tells whether the author of a stored message or will may still publish it. Never blocks. */
@AnyThread
@FunctionalInterface
public interface PublishRights {
    /** No right is ever withdrawn. */
    PublishRights UNCHANGED = (_, _, _, _) -> true;

    boolean mayPublish(Author author, Topic topic, QoS qos, boolean retain);

    /** The same for a retained message, which can wait for a read of its author's permissions. */
    default CompletableFuture<Boolean> mayRetain(Author author, Topic topic, QoS qos) {
        return CompletableFuture.completedFuture(mayPublish(author, topic, qos, true));
    }

    /** True if no check is needed at the moment. */
    default boolean allowsAll() {
        return false;
    }
}
