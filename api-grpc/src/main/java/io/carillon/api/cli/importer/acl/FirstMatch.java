package io.carillon.api.cli.importer.acl;

import io.carillon.api.cli.importer.Findings;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates a list in which the first rule that matches decides, and what none allows is
 * forbidden. Where Carillon's rules can't say the same they allow less, never more.
 */
public final class FirstMatch {
    private FirstMatch() {}

    /** Rules that say the same in any order, with a denial winning. */
    public static List<AccessRule> translate(List<AccessRule> ordered, Findings findings) {
        List<AccessRule> reachable = reachable(ordered, findings);
        List<AccessRule> rules = new ArrayList<>();
        for (int i = 0; i < reachable.size(); i++) {
            AccessRule rule = reachable.get(i);
            if (rule.allows()) {
                rules.add(rule);
            } else if (allowsSome(reachable.subList(i + 1, reachable.size()), rule)) {
                // Other denials forbid what is forbidden anyway, and would take back earlier rules.
                rules.add(rule);
                if (allowsSome(reachable.subList(0, i), rule)) {
                    findings.changed(
                            "access rule",
                            rule.text(),
                            "now also wins over rules before it that allow: narrow it in acl.yaml");
                }
            }
        }
        return rules;
    }

    /** Without the rules that allow only what an earlier one denies. */
    private static List<AccessRule> reachable(List<AccessRule> ordered, Findings findings) {
        List<AccessRule> denials = new ArrayList<>();
        List<AccessRule> reachable = new ArrayList<>();
        for (AccessRule rule : ordered) {
            if (!Filters.isValid(rule.filter())) {
                findings.leftOut("access rule", rule.text(), "that is no filter of topics");
            } else if (!rule.allows()) {
                denials.add(rule);
                reachable.add(rule);
            } else if (denials.stream().noneMatch(denial -> denial.covers(rule))) {
                reachable.add(rule);
            }
        }
        return reachable;
    }

    private static boolean allowsSome(List<AccessRule> rules, AccessRule denial) {
        return rules.stream().anyMatch(rule -> rule.allows() && rule.meets(denial));
    }
}
