package io.carillon.auth.acl;

import io.carillon.auth.acl.OrderedRule.Action;
import io.carillon.auth.acl.OrderedRule.Condition;
import io.carillon.auth.acl.OrderedRule.Match;
import io.carillon.auth.acl.OrderedRule.Request;
import io.carillon.auth.acl.Yaml.Fields;
import io.carillon.auth.acl.Yaml.Text;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.QoS;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads one entry of a first-match ACL into a rule per action and topic. */
final class OrderedYamlRule {
    private final int line;
    private final YamlFields fields;
    private final AclProblems faults;

    OrderedYamlRule(Fields rule, AclProblems faults) {
        this.line = rule.line();
        this.fields = new YamlFields(rule, faults);
        this.faults = faults;
    }

    List<OrderedRule> read() {
        fields.allow(
                "allow",
                "deny",
                "user",
                "client",
                "group",
                "anonymous",
                "userPrefix",
                "clientPrefix",
                "topics",
                "match",
                "placeholders",
                "qos",
                "when",
                "default");
        boolean isDefault = fields.choice("default", "false", "true").equals("true");
        boolean allows = fields.has("allow");
        if (allows == fields.has("deny")) {
            faults.add(line, "a rule has either 'allow:' or 'deny:'");
        }
        Set<Action> actions = actions(allows ? "allow" : "deny");
        if (actions.contains(Action.CONNECT) && fields.has("topics")) {
            faults.add(line, "a connect rule has no topics; write two rules");
        }
        if (fields.has("qos") && !Set.of(Action.PUBLISH, Action.SUBSCRIBE).containsAll(actions)) {
            faults.add(line, "'qos' applies only to publish and subscribe; write two rules");
        }
        ClientSelector who = fields.selector();
        Match match =
                switch (fields.choice("match", "filter", "including-dollar", "exact")) {
                    case "exact" -> Match.EXACT;
                    case "including-dollar" -> Match.INCLUDING_DOLLAR;
                    default -> Match.FILTER;
                };
        Condition condition = condition();
        List<FilterTemplate> filters = filters(allows);
        List<OrderedRule> rules = new ArrayList<>();
        for (Action action : actions) {
            if (!fields.has("topics")) {
                rules.add(
                        new OrderedRule(
                                line, allows, action, who, null, match, condition, isDefault));
            }
            for (FilterTemplate filter : filters) {
                rules.add(
                        new OrderedRule(
                                line, allows, action, who, filter, match, condition, isDefault));
            }
        }
        return rules;
    }

    private Set<Action> actions(String key) {
        Set<Action> actions = EnumSet.noneOf(Action.class);
        for (String word : fields.names(key)) {
            List<Action> named =
                    word.equals("all")
                            ? List.of(Action.PUBLISH, Action.SUBSCRIBE, Action.RECEIVE)
                            : Stream.of(Action.values())
                                    .filter(each -> each.word.equals(word))
                                    .toList();
            if (named.isEmpty()) {
                faults.add(
                        line,
                        "unknown action '"
                                + word
                                + "'; use all, connect, publish, subscribe, receive or unsubscribe");
            }
            actions.addAll(named);
        }
        return actions;
    }

    private List<FilterTemplate> filters(boolean allows) {
        boolean placeholders = fields.choice("placeholders", "true", "false").equals("true");
        List<FilterTemplate> filters = new ArrayList<>();
        for (Text topic : fields.texts("topics")) {
            try {
                filters.add(
                        placeholders
                                ? FilterTemplate.withPlaceholders(topic.value(), allows)
                                : FilterTemplate.verbatim(topic.value()));
            } catch (InvalidTopic e) {
                faults.add(topic.line(), String.valueOf(e.getMessage()));
            }
        }
        return filters;
    }

    private Condition condition() {
        if (Stream.of("when", "qos", "userPrefix", "clientPrefix").noneMatch(fields::has)) {
            return OrderedRule.ALWAYS;
        }
        String when =
                fields.choice(
                        "when",
                        "always",
                        "retained",
                        "not-retained",
                        "wildcard-in-filter",
                        "wildcard-in-name");
        Predicate<Request> condition =
                switch (when) {
                    case "retained" -> Request::retain;
                    case "not-retained" -> request -> !request.retain();
                    case "wildcard-in-filter" -> Request::hasWildcardTopic;
                    case "wildcard-in-name" -> Request::hasWildcardName;
                    default -> _ -> true;
                };
        Set<QoS> levels = EnumSet.noneOf(QoS.class);
        Set<String> qos = fields.names("qos");
        for (String level : qos) {
            if (level.matches("[012]")) {
                levels.add(QoS.of(Integer.parseInt(level)));
            } else {
                faults.add(line, "'qos' takes 0, 1, 2 or a list of them");
            }
        }
        Set<String> users = fields.names("userPrefix");
        Set<String> clients = fields.names("clientPrefix");
        String text =
                ClientSelector.and(
                        ClientSelector.named("user prefix", users),
                        ClientSelector.named("client prefix", clients),
                        ClientSelector.named("QoS", qos),
                        when.equals("always") ? "" : when);
        return new Condition(
                condition.and(
                        request ->
                                (levels.isEmpty() || levels.contains(request.qos()))
                                        && hasPrefix(request.subject().userName(), users)
                                        && hasPrefix(request.subject().clientId(), clients)),
                text);
    }

    private static boolean hasPrefix(@Nullable String name, Set<String> prefixes) {
        return prefixes.isEmpty() || (name != null && prefixes.stream().anyMatch(name::startsWith));
    }
}
