package io.carillon.net.publish;

import io.carillon.admission.Admission;
import io.carillon.auth.Access;
import io.carillon.auth.AccessDecision;
import io.carillon.auth.Identity;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;

/** The parts of a PUBLISH or will that authorization depends on. */
public record PublishTarget(Topic topic, QoS qos, boolean retain) {
    public AccessDecision decide(Access access, Identity identity) {
        return Admission.whyPublish(access, identity, topic, qos, retain);
    }

    /** For an accepted will, which stays allowed when a source's cached decision expires. */
    public boolean isAllowed(Access access, Identity identity) {
        AccessDecision decision = decide(access, identity);
        return decision.allowed() || decision.isPending();
    }
}
