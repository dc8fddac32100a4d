package io.carillon.net.publish;

import io.carillon.admission.Admission;
import io.carillon.auth.Access;
import io.carillon.auth.Identity;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;

/** The parts of a PUBLISH or will that authorization depends on. */
public record PublishTarget(Topic topic, QoS qos, boolean retain) {
    public boolean isAllowed(Access access, Identity identity) {
        return Admission.whyPublish(access, identity, topic, qos, retain).allowed();
    }
}
