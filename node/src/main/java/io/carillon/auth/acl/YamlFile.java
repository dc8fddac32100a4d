package io.carillon.auth.acl;

import io.carillon.auth.acl.Yaml.Fields;
import io.carillon.auth.acl.Yaml.Items;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads Carillon's ACL format: {@code groups} of users, and {@code rules}. */
final class YamlFile {
    /** The limit for rules multiplied by the clients, users or groups that they name. */
    private static final long SIZE_MAX = 1_000_000;

    private final AclProblems faults;
    private final Set<String> networks;
    private final Map<String, Set<String>> groups = new HashMap<>();
    private final List<Rule> rules = new ArrayList<>();
    private final List<ConnectRule> connectRules = new ArrayList<>();
    private final List<OrderedRule> orderedRules = new ArrayList<>();
    private long orderedSize;
    private boolean ordered;
    private boolean keepsSharePrefix;

    private YamlFile(String file, Set<String> networks) {
        this.networks = networks;
        this.faults = new AclProblems(file);
    }

    /** Parses a file's text, which must not list members of the named {@code networks}. */
    static Policy read(String file, String text, Set<String> networks) throws AclException {
        YamlFile reader = new YamlFile(file, networks);
        reader.document(YamlParts.read(file, text));
        if (!reader.faults.isEmpty()) {
            throw reader.faults.toException();
        }
        return reader.ordered
                ? new OrderedRules(
                        file, reader.groups, reader.orderedRules, reader.keepsSharePrefix)
                : new Rules(file, ":", reader.groups, reader.rules, reader.connectRules);
    }

    private void document(Yaml document) {
        if (!(document instanceof Fields all)) {
            faults.add(document.line(), "expected 'rules:', optionally preceded by 'groups:'");
            return;
        }
        YamlFields fields = new YamlFields(all, faults);
        ordered = fields.choice("order", "deny-wins", "first-match").equals("first-match");
        if (ordered) {
            fields.allow("order", "sharePrefix", "groups", "rules");
            keepsSharePrefix = fields.choice("sharePrefix", "strip", "keep").equals("keep");
        } else {
            fields.allow("groups", "rules", "order");
        }
        Yaml given = all.fields().get("groups");
        if (given != null) {
            groups(given);
        }
        if (all.fields().get("rules") instanceof Items list) {
            list.items().forEach(this::rule);
        } else {
            faults.add(
                    all.line(), "'rules:' with a list is needed; 'rules: []' forbids everything");
        }
    }

    private void groups(Yaml given) {
        if (given instanceof Fields all) {
            YamlFields fields = new YamlFields(all, faults);
            all.fields().keySet().forEach(group -> groups.put(group, fields.names(group)));
            groups.keySet().stream()
                    .filter(networks::contains)
                    .forEach(
                            name ->
                                    faults.add(
                                            given.line(),
                                            "group "
                                                    + name
                                                    + " is a network of auth.networks, so it cannot list users; rename one of them"));
        } else {
            faults.add(given.line(), "groups are written as 'NAME: [USER, USER]'");
        }
    }

    private void rule(Yaml given) {
        if (!(given instanceof Fields all)) {
            faults.add(given.line(), "a rule has 'allow:' or 'deny:', and 'topics:'");
            return;
        }
        if (ordered) {
            orderedRule(all);
            return;
        }
        if (ConnectRule.isGivenBy(all)) {
            connectRules.add(ConnectRule.read(all, faults));
            return;
        }
        List<Rule> read = new YamlRule(all, faults).read();
        long size = rules.size();
        for (Rule rule : read) {
            size += rule.who().names();
        }
        if (size > SIZE_MAX) {
            faults.add(all.line(), "too many users for so many topics; put them in a group");
        } else {
            rules.addAll(read);
        }
    }

    private void orderedRule(Fields entry) {
        List<OrderedRule> read = new OrderedYamlRule(entry, faults).read();
        orderedSize += read.stream().mapToLong(rule -> rule.who().names()).sum();
        if (orderedSize > SIZE_MAX) {
            faults.add(entry.line(), "too many users for so many topics; put them in a group");
        } else {
            orderedRules.addAll(read);
        }
    }
}
