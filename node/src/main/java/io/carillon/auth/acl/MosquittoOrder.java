package io.carillon.auth.acl;

import io.carillon.auth.acl.OrderedRule.Action;
import io.carillon.auth.acl.OrderedRule.Condition;
import io.carillon.auth.acl.OrderedRule.Match;
import io.carillon.auth.acl.OrderedRule.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Mosquitto's evaluation of an {@code acl_file}: every subscription is granted, a user's own rules
 * precede the patterns, and within each of the two a denial comes first.
 */
final class MosquittoOrder {
    private MosquittoOrder() {}

    static Policy of(String file, List<Rule> rules) {
        List<OrderedRule> ordered = new ArrayList<>();
        ordered.add(implicit(true, Action.SUBSCRIBE, new Condition(_ -> true, "")));
        add(rules, false, ordered);
        // No pattern applies to a client with + or # in its name or ID.
        Condition wildcardName = new Condition(Request::hasWildcardName, "wildcard-in-name");
        ordered.add(implicit(false, Action.PUBLISH, wildcardName));
        ordered.add(implicit(false, Action.RECEIVE, wildcardName));
        add(rules, true, ordered);
        return new OrderedRules(file, Map.of(), ordered, false);
    }

    private static void add(List<Rule> rules, boolean patterns, List<OrderedRule> ordered) {
        List<Rule> section =
                rules.stream()
                        .filter(rule -> rule.who().equals(ClientSelector.EVERYBODY) == patterns)
                        .sorted(Comparator.comparing(Rule::allows))
                        .toList();
        for (Rule rule : section) {
            if (rule.publish()) {
                ordered.add(convert(rule, Action.PUBLISH));
            }
            if (rule.subscribe()) {
                ordered.add(convert(rule, Action.RECEIVE));
            }
        }
    }

    private static OrderedRule convert(Rule rule, Action action) {
        return new OrderedRule(
                rule.line(),
                rule.allows(),
                action,
                rule.who(),
                rule.filter(),
                Match.FILTER,
                OrderedRule.ALWAYS,
                false);
    }

    private static OrderedRule implicit(boolean allows, Action action, Condition condition) {
        return new OrderedRule(
                0, allows, action, ClientSelector.EVERYBODY, null, Match.FILTER, condition, false);
    }
}
