package io.carillon.api.cli.importer.acl;

import io.carillon.api.cli.importer.ImportPlan;
import io.carillon.api.cli.importer.acl.AccessRule.Who;
import io.carillon.api.text.YamlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Writes rules in the format of {@code acl.file}. */
public final class AclYaml {
    private AclYaml() {}

    /** Adds the file to the plan; users with the same rule share it. */
    public static void addTo(ImportPlan plan, List<AccessRule> rules) {
        Map<AccessRule, Set<String>> usersByRule = new LinkedHashMap<>();
        for (AccessRule rule : rules) {
            plan.findings().imported("access rule", rule.text());
            Who who = rule.who();
            Who anyUser = new Who(who.user().isEmpty() ? "" : "*", who.client(), who.anonymous());
            usersByRule
                    .computeIfAbsent(
                            new AccessRule(
                                    anyUser,
                                    rule.allows(),
                                    rule.action(),
                                    rule.filter(),
                                    rule.maxQos(),
                                    rule.retain()),
                            _ -> new TreeSet<>())
                    .add(who.user());
        }
        List<Map<String, Object>> items =
                usersByRule.entrySet().stream()
                        .map(each -> item(each.getKey(), each.getValue()))
                        .toList();
        plan.files()
                .put(
                        "acl.file",
                        new ImportPlan.GeneratedFile(
                                "acl.yaml", YamlText.document(Map.of("rules", items), false)));
    }

    private static Map<String, Object> item(AccessRule rule, Set<String> users) {
        Map<String, Object> item = new LinkedHashMap<>();
        item.put(rule.allows() ? "allow" : "deny", rule.action().word);
        item.put("topics", rule.filter());
        if (!rule.who().user().isEmpty()) {
            item.put("user", new ArrayList<>(users));
        }
        if (!rule.who().client().isEmpty()) {
            item.put("client", rule.who().client());
        }
        if (rule.who().anonymous()) {
            item.put("anonymous", true);
        }
        if (rule.maxQos() < 2) {
            item.put("maxQos", rule.maxQos());
        }
        if (!rule.retain() && rule.action() == AccessRule.Action.PUBLISH) {
            item.put("retain", false);
        }
        return item;
    }
}
