package io.carillon.net.loop;

import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.Message;
import io.carillon.shard.api.Publication;
import io.carillon.topic.Subscriber;
import io.carillon.topic.Target;

/** A subscriber that lives on an event loop. */
@OnEventLoop
public interface LoopSubscriber extends Subscriber {

    /** Delivers a message that matches one of its subscriptions. */
    void deliver(Publication publication, Target target);

    /** The subscriber's last message on the topic may not be the retained one. */
    default void redeliverRetained(Message stored) {}
}
