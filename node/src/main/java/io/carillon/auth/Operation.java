package io.carillon.auth;

import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;

/** An action to authorize. */
public sealed interface Operation {
    record Connect() implements Operation {}

    record Publish(Topic topic, QoS qos, boolean retain) implements Operation {}

    record Subscribe(TopicFilter filter, QoS qos) implements Operation {}

    record Unsubscribe(TopicFilter filter) implements Operation {}

    /**
     * Checked for subscriptions that predate the rules, and if {@link
     * Authorizer#filtersDeliveries}.
     */
    record Receive(Topic topic) implements Operation {}

    /** Reading {@code $stream/NAME/FILTER}, which an ACL must grant explicitly. */
    record Replay(TopicFilter filter, QoS qos) implements Operation {}

    /** The topic, or the filter without {@code $share/GROUP/}. */
    default String pattern() {
        return switch (this) {
            case Publish publish -> publish.topic().name();
            case Receive receive -> receive.topic().name();
            case Subscribe subscribe -> subscribe.filter().pattern();
            case Unsubscribe unsubscribe -> unsubscribe.filter().pattern();
            case Replay replay -> replay.filter().pattern();
            case Connect _ -> "";
        };
    }
}
