package io.carillon.api.cli.importer.emqx;

import com.google.gson.JsonObject;
import io.carillon.api.cli.importer.Findings;
import io.carillon.api.cli.importer.ImportPlan;
import io.carillon.api.cli.importer.Json;
import io.carillon.api.cli.importer.acl.AccessRule;
import io.carillon.api.cli.importer.acl.AccessRule.Action;
import io.carillon.api.cli.importer.acl.AccessRule.Who;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The access rules of EMQX 5: its sources in their order, then what {@code no_match} says. */
final class Authorization {
    private final RuleList rules;
    private final Findings findings;

    private Authorization(Findings findings) {
        this.rules = new RuleList(findings);
        this.findings = findings;
    }

    static void translate(Archive archive, List<String> superusers, ImportPlan plan) {
        JsonObject config = Json.object(archive.config(), "authorization");
        List<Term> table = archive.take("emqx_acl");
        if (config.isEmpty() && table.isEmpty()) {
            plan.findings()
                    .leftOut(
                            "access rule",
                            "acl.conf",
                            "is not in the export; without acl.file who is let in may do all");
            return;
        }
        Authorization reader = new Authorization(plan.findings());
        superusers.forEach(user -> reader.rules.allowAll(Who.ofUser(user)));
        boolean whole = config.has("sources");
        if (!whole) {
            reader.addTable(table);
        }
        for (JsonObject source : Json.objects(config, "sources")) {
            if (whole && Json.flag(source, "enable", true)) {
                whole = reader.addSource(source, table);
            } else if (!whole) {
                plan.findings()
                        .leftOut(
                                "rule source",
                                Json.text(source, "type"),
                                "comes behind one that is left out, and might allow what that forbids");
            }
        }
        if (!Json.text(config, "no_match").equals("deny")) {
            if (whole) {
                reader.rules.allowAll(Who.EVERYBODY);
            } else {
                plan.findings()
                        .changed(
                                "setting",
                                "no_match",
                                "not all rules are in the export, so what none allows is forbidden");
            }
        }
        reader.rules.addTo(plan);
    }

    /** False if the export does not have its rules. */
    private boolean addSource(JsonObject source, List<Term> table) {
        String type = Json.text(source, "type");
        if (type.equals("built_in_database")) {
            addTable(table);
        } else if (type.equals("file") && source.has("rules")) {
            // EMQX puts an indented text between tildes, which HOCON does not know.
            String text = Json.text(source, "rules").replaceAll("\\A~|~\\z", "");
            TextTerms.parse(text).forEach(this::addLine);
        } else {
            findings.leftOut(
                    "rule source", type, "its rules are not in the export: add them to acl.yaml");
            return false;
        }
        return true;
    }

    /**
     * A key is 0 for everybody, {@code {1, user}} or {@code {2, client}}; the higher is asked
     * first.
     */
    private void addTable(List<Term> table) {
        for (Term record :
                table.stream()
                        .sorted(Comparator.comparingLong(Authorization::kind).reversed())
                        .toList()) {
            Who who =
                    kind(record) == 0
                            ? Who.EVERYBODY
                            : new Who(
                                    kind(record) == 1 ? record.at(1).at(1).text() : "",
                                    kind(record) == 1 ? "" : record.at(1).at(1).text(),
                                    false);
            if (kind(record) != 0 && who.equals(Who.EVERYBODY)) {
                continue;
            } // an empty name is nobody's
            for (Term rule : record.at(2).items()) {
                // Later releases have a further condition on the client in the second place.
                int size = rule.items().size();
                boolean known = size == 3 || rule.at(1).is("all");
                add(
                        rule.at(0),
                        who,
                        known,
                        rule.at(Math.max(1, size - 2)),
                        List.of(rule.at(size - 1)));
            }
        }
    }

    private static long kind(Term record) {
        return record.at(1) instanceof Term.Tuple key ? key.at(0).number() : 0;
    }

    /** {@code {allow, all}}, or {@code {allow, Who, Action, Topics}}. */
    private void addLine(Term line) {
        if (line.items().size() == 2 && line.at(1).is("all")) {
            add(line.at(0), Who.EVERYBODY, true, line.at(1), List.of(line.at(1)));
            return;
        }
        Term who = line.at(1);
        Who named = Who.EVERYBODY;
        if (who instanceof Term.Tuple && who.at(1) instanceof Term.Binary name) {
            named =
                    switch (who.at(0).text()) {
                        case "user", "username" -> Who.ofUser(name.text());
                        case "client", "clientid" -> Who.ofClient(name.text());
                        default -> Who.EVERYBODY;
                    };
        }
        add(
                line.at(0),
                named,
                who.is("all") || !named.equals(Who.EVERYBODY),
                line.at(2),
                line.at(3) instanceof Term.Sequence topics ? topics.items() : List.of(line.at(3)));
    }

    /**
     * {@code known} is false if the rule is about only some of {@code who}, such as those of an
     * address.
     */
    private void add(Term permission, Who who, boolean known, Term action, List<Term> topics) {
        boolean allows = permission.is("allow");
        Set<Long> qos = new TreeSet<>();
        String retain = "all";
        for (Term option : action instanceof Term.Tuple ? action.at(1).items() : List.<Term>of()) {
            if (option.at(0).is("retain")) {
                retain = option.at(1).text();
            } else if (option.at(1) instanceof Term.Int level) {
                qos.add(level.value());
            } else {
                option.at(1).items().forEach(level -> qos.add(level.number()));
            }
        }
        int maxQos = qos.isEmpty() ? 2 : Math.min(2, qos.size() - 1);
        boolean fromZero = qos.stream().allMatch(level -> level <= maxQos);
        boolean exact =
                known
                        && fromZero
                        && (allows ? !retain.equals("true") : maxQos == 2 && retain.equals("all"));
        for (Action each :
                RuleList.actions((action instanceof Term.Tuple ? action.at(0) : action).text())) {
            for (Term topic : topics) {
                boolean literal = topic instanceof Term.Tuple; // {eq, Topic}
                for (String filter :
                        topic.is("all")
                                ? List.of("#", "$SYS/#")
                                : List.of((literal ? topic.at(1) : topic).text())) {
                    AccessRule rule =
                            allows
                                    ? new AccessRule(
                                            who,
                                            true,
                                            each,
                                            filter,
                                            maxQos,
                                            !retain.equals("false"))
                                    : new AccessRule(who, false, each, filter);
                    rules.add(rule, literal, exact);
                }
            }
        }
    }
}
