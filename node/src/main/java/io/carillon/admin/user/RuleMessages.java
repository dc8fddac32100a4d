package io.carillon.admin.user;

import io.carillon.api.Refused;
import io.carillon.api.v1.AclRule;
import io.carillon.auth.acl.AclException;
import io.carillon.auth.acl.RuleSet;
import io.carillon.auth.acl.RuleSpec;
import java.util.ArrayList;
import java.util.List;

/** Converts ACL rules from and to their protobuf form. */
final class RuleMessages {
    private RuleMessages() {}

    static List<RuleSpec> parse(List<AclRule> rules, boolean global) throws Refused {
        List<RuleSpec> specs = new ArrayList<>();
        for (AclRule rule : rules) {
            String place = "rule " + (specs.size() + 1) + ": ";
            if (rule.getAllow().isEmpty() == rule.getDeny().isEmpty()) {
                throw UserChecks.invalid(
                        place + "set either allow or deny to publish, subscribe or all");
            }
            if (rule.getAnonymous() && !global) {
                throw UserChecks.invalid(place + "anonymous applies only to global rules");
            }
            specs.add(
                    new RuleSpec(
                            rule.getDeny().isEmpty(),
                            rule.getAllow() + rule.getDeny(),
                            rule.getTopicsList(),
                            rule.getClientsList(),
                            rule.getAnonymous(),
                            rule.hasMaxQos() ? rule.getMaxQos() : 2,
                            !rule.hasRetain() || rule.getRetain()));
        }
        try {
            var _ = RuleSet.compile("", specs);
        } catch (AclException e) {
            throw UserChecks.invalid(String.valueOf(e.getMessage()));
        }
        return specs;
    }

    static List<AclRule> of(List<RuleSpec> specs) {
        return specs.stream().map(RuleMessages::of).toList();
    }

    private static AclRule of(RuleSpec spec) {
        AclRule.Builder rule =
                AclRule.newBuilder()
                        .addAllTopics(spec.topics())
                        .addAllClients(spec.clients())
                        .setAnonymous(spec.anonymous());
        if (spec.maxQos() != 2) {
            rule.setMaxQos(spec.maxQos());
        }
        if (!spec.retain()) {
            rule.setRetain(false);
        }
        return (spec.allows() ? rule.setAllow(spec.action()) : rule.setDeny(spec.action())).build();
    }
}
