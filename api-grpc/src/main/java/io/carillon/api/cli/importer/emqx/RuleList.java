package io.carillon.api.cli.importer.emqx;

import io.carillon.api.cli.importer.Findings;
import io.carillon.api.cli.importer.ImportPlan;
import io.carillon.api.cli.importer.acl.AccessRule;
import io.carillon.api.cli.importer.acl.AccessRule.Action;
import io.carillon.api.cli.importer.acl.AccessRule.Who;
import io.carillon.api.cli.importer.acl.AclYaml;
import io.carillon.api.cli.importer.acl.Filters;
import io.carillon.api.cli.importer.acl.FirstMatch;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Rules of EMQX in the order in which it asks them. What Carillon can't say allows less here. */
final class RuleList {
    private static final String KIND = "access rule";
    private static final Pattern OTHER_PLACEHOLDER =
            Pattern.compile("\\$\\{(?!username}|clientid})");

    private final List<AccessRule> rules = new ArrayList<>();
    private final Findings findings;

    RuleList(Findings findings) {
        this.findings = findings;
    }

    static List<Action> actions(String word) {
        return switch (word) {
            case "pub", "publish" -> List.of(Action.PUBLISH);
            case "sub", "subscribe" -> List.of(Action.SUBSCRIBE);
            case "all", "pubsub" -> List.of(Action.PUBLISH, Action.SUBSCRIBE);
            default ->
                    throw new IllegalArgumentException(
                            "a rule has the unknown action '" + word + "'");
        };
    }

    void allowAll(Who who) {
        actions("all").forEach(action -> rules.addAll(AccessRule.allowAll(who, action)));
    }

    /**
     * Adds a rule.
     *
     * @param literal true if it is about the text of its filter, and not about topics
     * @param exact false if it has a further condition
     */
    void add(AccessRule given, boolean literal, boolean exact) {
        boolean prefixed = given.filter().startsWith("eq ");
        String filter = prefixed ? given.filter().substring("eq ".length()) : given.filter();
        boolean placeholders = OTHER_PLACEHOLDER.matcher(filter).find();
        if ((literal || prefixed) && Filters.hasWildcard(filter)) {
            findings.leftOut(
                    KIND,
                    given.text(),
                    "it is about one way to write a filter; rules here are about topics");
        } else if (exact && !placeholders) {
            rules.add(
                    new AccessRule(
                            given.who(),
                            given.allows(),
                            given.action(),
                            filter,
                            given.maxQos(),
                            given.retain()));
        } else if (given.allows()) {
            findings.leftOut(
                    KIND, given.text(), "rules here have no such condition or placeholder");
        } else {
            findings.changed(
                    KIND,
                    given.text(),
                    "denies without its condition or placeholder, which rules here don't have");
            rules.add(
                    new AccessRule(
                            given.who(),
                            false,
                            given.action(),
                            placeholders ? Filters.widened(filter) : filter));
        }
    }

    void addTo(ImportPlan plan) {
        AclYaml.addTo(plan, FirstMatch.translate(rules, findings));
    }
}
