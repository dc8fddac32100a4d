package io.carillon.auth.acl;

import io.carillon.auth.AccessDecision;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.TopicFilter;

/** An action to authorize. */
sealed interface Operation {
    record Publish(String topic, QoS qos, boolean retain) implements Operation {}

    record Subscribe(TopicFilter filter, QoS qos) implements Operation {
        @Override
        public String topic() {
            return filter.pattern();
        }
    }

    record Receive(String topic) implements Operation {}

    record Replay(TopicFilter filter, QoS qos) implements Operation {
        @Override
        public String topic() {
            return filter.pattern();
        }
    }

    String topic();

    default boolean isAllowedBy(Policy policy, Subject subject) {
        return switch (this) {
            case Publish(String topic, QoS qos, boolean retain) ->
                    policy.mayPublish(subject, topic, qos, retain);
            case Subscribe(TopicFilter filter, QoS qos) ->
                    policy.maySubscribe(subject, filter, qos);
            case Receive(String topic) -> policy.mayReceive(subject, topic);
            case Replay _ -> explain(policy, subject).allowed();
        };
    }

    default AccessDecision explain(Policy policy, Subject subject) {
        return switch (this) {
            case Publish(String topic, QoS qos, boolean retain) ->
                    policy.whyPublish(subject, topic, qos, retain);
            case Subscribe(TopicFilter filter, QoS qos) ->
                    policy.whySubscribe(subject, filter, qos);
            case Receive(String topic) -> policy.whyReceive(subject, topic);
            case Replay(TopicFilter filter, QoS qos) -> policy.whyReplay(subject, filter, qos);
        };
    }
}
