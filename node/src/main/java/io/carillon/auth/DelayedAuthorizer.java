package io.carillon.auth;

import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.DelayedTopic;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;

/** Authorizes a delayed message for its final topic. */
@AnyThread
public record DelayedAuthorizer(Authorizer rules) implements ForwardingAuthorizer {
    @Override
    public boolean mayPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
        return rules.mayPublish(identity, DelayedTopic.targetOf(topic), qos, retain);
    }

    @Override
    public AccessDecision whyPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
        return rules.whyPublish(identity, DelayedTopic.targetOf(topic), qos, retain);
    }
}
