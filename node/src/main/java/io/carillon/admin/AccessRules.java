package io.carillon.admin;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.v1.AclRuling;
import io.carillon.api.v1.CheckAclRequest;
import io.carillon.api.v1.ReloadedAcl;
import io.carillon.auth.Access;
import io.carillon.auth.AccessDecision;
import io.carillon.auth.Grant;
import io.carillon.auth.Identity;
import io.carillon.auth.Proof;
import io.carillon.auth.acl.AclFile;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.net.publish.PublishPermission;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;

/**
 * Checks and reloads this node's access rules.
 *
 * @param file of the rules; empty if everybody may do everything
 */
public record AccessRules(String node, Access access, Optional<AclFile> file) {

    /** Reads the file anew; blocks on it. */
    ReloadedAcl reload() throws Refused {
        AclFile rules =
                file.orElseThrow(
                        () ->
                                new Refused(
                                        Code.NOT_FOUND,
                                        "node "
                                                + node
                                                + " has no access rules: acl.file is not set"));
        String error = rules.reload();
        return ReloadedAcl.newBuilder()
                .setNode(node)
                .setRules(rules.ruleCount())
                .setError(error == null ? "" : error)
                .build();
    }

    AclRuling check(CheckAclRequest asked) throws Refused {
        if (asked.getQos() < 0 || asked.getQos() > 2) {
            throw new Refused(Code.INVALID_ARGUMENT, "QoS is 0, 1 or 2, not " + asked.getQos());
        }
        AccessDecision decision;
        try {
            decision = decision(asked, identity(asked), QoS.of(asked.getQos()));
        } catch (InvalidTopic e) {
            throw new Refused(Code.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        }
        return AclRuling.newBuilder()
                .setNode(node)
                .setAllowed(decision.allowed())
                .setBy(decision.by().isEmpty() ? "there are no access rules" : decision.by())
                .build();
    }

    private AccessDecision decision(CheckAclRequest asked, Identity identity, QoS qos)
            throws Refused {
        return switch (asked.getAction()) {
            case PUBLISH ->
                    PublishPermission.whyPublish(
                            access, identity, Topic.of(asked.getTopic()), qos, asked.getRetain());
            case SUBSCRIBE -> access.whySubscribe(identity, TopicFilter.of(asked.getTopic()), qos);
            case ACTION_UNSPECIFIED, UNRECOGNIZED ->
                    throw new Refused(Code.INVALID_ARGUMENT, "to publish, or to subscribe?");
        };
    }

    /** A client as it would be once it is let in. */
    private static Identity identity(CheckAclRequest asked) {
        return new Identity(
                asked.getClientId(),
                asked.getUser().isEmpty() ? null : asked.getUser(),
                null,
                new InetSocketAddress(0),
                "",
                new Grant(Set.copyOf(asked.getGroupsList()), null, null, null),
                Proof.LASTING);
    }
}
