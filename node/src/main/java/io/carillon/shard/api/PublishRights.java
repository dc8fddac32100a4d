package io.carillon.shard.api;

import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.Author;

/**
 * Tells whether the author of a stored message or will may still publish it. Answers at once, from
 * memory.
 */
@AnyThread
@FunctionalInterface
public interface PublishRights {
    /** No right is ever withdrawn. */
    PublishRights UNCHANGED = (_, _, _, _) -> true;

    boolean mayPublish(Author author, Topic topic, QoS qos, boolean retain);
}
