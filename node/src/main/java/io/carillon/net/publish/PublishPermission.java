package io.carillon.net.publish;

import io.carillon.auth.Access;
import io.carillon.auth.AccessDecision;
import io.carillon.auth.Identity;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import java.util.regex.Pattern;

/**
 * Checks what clients may publish: what access rules allow, and nothing below the broker's own
 * topics but the state of bridges that come here, as Mosquitto's say it in their wills.
 */
public final class PublishPermission {
    private static final String OWN_TOPICS = "$SYS/";
    private static final Pattern BRIDGE = Pattern.compile("\\$SYS/broker/connection/[^/]+/state");

    private PublishPermission() {}

    public static boolean toPublish(
            Access access, Identity identity, Topic topic, QoS qos, boolean retain) {
        return !isOwn(topic) && access.mayPublish(identity, topic, qos, retain);
    }

    /** What that answers, and why; for people. */
    public static AccessDecision whyPublish(
            Access access, Identity identity, Topic topic, QoS qos, boolean retain) {
        return isOwn(topic)
                ? new AccessDecision(
                        false, "topics that begin with $SYS/ are reserved for the broker")
                : access.whyPublish(identity, topic, qos, retain);
    }

    private static boolean isOwn(Topic topic) {
        return topic.isReserved()
                && topic.name().startsWith(OWN_TOPICS)
                && !BRIDGE.matcher(topic.name()).matches();
    }
}
