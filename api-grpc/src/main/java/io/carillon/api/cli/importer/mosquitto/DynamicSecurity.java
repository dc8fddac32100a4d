package io.carillon.api.cli.importer.mosquitto;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.importer.Findings;
import io.carillon.api.cli.importer.ImportPlan;
import io.carillon.api.cli.importer.Json;
import io.carillon.api.cli.importer.acl.AccessRule;
import io.carillon.api.cli.importer.acl.AccessRule.Action;
import io.carillon.api.cli.importer.acl.AccessRule.Who;
import io.carillon.api.cli.importer.acl.AclYaml;
import io.carillon.api.cli.importer.acl.Filters;
import io.carillon.api.cli.importer.acl.FirstMatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The JSON file of the dynamic security plugin. A client's own roles come before those of its
 * groups, each by priority, and the first rule that matches decides; so roles are spelled out for
 * each client.
 */
final class DynamicSecurity {
    private static final String SEND = "publishClientSend";
    private static final String RECEIVE = "publishClientReceive";
    private static final String LITERAL = "subscribeLiteral";

    private final JsonObject root;
    private final ImportPlan plan;
    private final Findings findings;
    private final Map<String, JsonObject> roles = new HashMap<>();
    private final Map<String, JsonObject> groups = new HashMap<>();

    /** Groups as clients name them, by user: the file has the memberships in the groups. */
    private final Map<String, List<JsonObject>> memberships = new HashMap<>();

    private DynamicSecurity(JsonObject root, ImportPlan plan) {
        this.root = root;
        this.plan = plan;
        this.findings = plan.findings();
    }

    static void read(String file, String text, ImportPlan plan) {
        try {
            new DynamicSecurity(Json.parse(text), plan).translate();
        } catch (JsonParseException e) {
            throw new Problem(
                    file
                            + " is not a file of the dynamic security plugin: "
                            + Json.cause(e)
                            + "; copy it again");
        }
    }

    private void translate() {
        Json.objects(root, "roles").forEach(role -> roles.put(Json.text(role, "rolename"), role));
        for (JsonObject group : Json.objects(root, "groups")) {
            String name = Json.text(group, "groupname");
            groups.put(name, group);
            for (JsonObject member : Json.objects(group, "clients")) {
                JsonObject membership = member.deepCopy();
                membership.addProperty("groupname", name);
                memberships
                        .computeIfAbsent(Json.text(member, "username"), _ -> new ArrayList<>())
                        .add(membership);
            }
        }
        List<AccessRule> rules = new ArrayList<>();
        for (JsonObject client : Json.objects(root, "clients")) {
            String user = Json.text(client, "username");
            if (user.isEmpty() || Json.flag(client, "disabled", false)) {
                findings.leftOut("user", user, "is disabled");
            } else {
                addUser(user, client);
                rules.addAll(
                        rules(
                                new Who(user, Json.text(client, "clientid"), false),
                                rolesOf(user, client)));
            }
        }
        rules.addAll(rules(Who.ANONYMOUS, rolesOfGroup(Json.text(root, "anonymousGroup"))));
        AclYaml.addTo(plan, rules);
    }

    private void addUser(String user, JsonObject client) {
        String hash = Json.text(client, "encoded_password"); // since 2.1
        if (hash.isEmpty() && !Json.text(client, "password").isEmpty()) {
            hash =
                    "$7$"
                            + Json.number(client, "iterations", 101)
                            + "$"
                            + Json.text(client, "salt")
                            + "$"
                            + Json.text(client, "password");
        }
        if (hash.isEmpty()) {
            findings.leftOut(
                    "user", user, "has no password; its rules hold if it logs in another way");
            return;
        }
        plan.addUser(user, hash);
        if (!Json.text(client, "clientid").isEmpty()) {
            findings.changed(
                    "user", user, "can log in under other client ids, too, but has no rights then");
        }
    }

    private List<JsonObject> rolesOf(String user, JsonObject client) {
        List<JsonObject> all = new ArrayList<>(namedRoles(client));
        List<JsonObject> own = new ArrayList<>(memberships.getOrDefault(user, List.of()));
        own.addAll(Json.objects(client, "groups"));
        byPriority(own, "groupname")
                .forEach(group -> all.addAll(rolesOfGroup(Json.text(group, "groupname"))));
        return all;
    }

    private List<JsonObject> rolesOfGroup(String name) {
        return namedRoles(named("group", name, groups));
    }

    private List<JsonObject> namedRoles(JsonObject holder) {
        return byPriority(Json.objects(holder, "roles"), "rolename").stream()
                .map(each -> named("role", Json.text(each, "rolename"), roles))
                .toList();
    }

    private JsonObject named(String kind, String name, Map<String, JsonObject> defined) {
        if (!name.isEmpty() && !defined.containsKey(name)) {
            findings.leftOut(kind, name, "is named, and the file does not define it");
        }
        return defined.getOrDefault(name, new JsonObject());
    }

    private static List<JsonObject> byPriority(List<JsonObject> items, String name) {
        return items.stream()
                .sorted(
                        Comparator.<JsonObject>comparingLong(
                                        each -> Json.number(each, "priority", -1))
                                .reversed()
                                .thenComparing(each -> Json.text(each, name)))
                .toList();
    }

    /** Carillon has one right to read, where the plugin has one to subscribe and one to receive. */
    private List<AccessRule> rules(Who who, List<JsonObject> held) {
        JsonObject defaults = Json.object(root, "defaultACLAccess");
        List<AccessRule> rules =
                new ArrayList<>(
                        translate(
                                who,
                                Action.PUBLISH,
                                held,
                                List.of(SEND),
                                Json.flag(defaults, SEND, false)));
        List<AccessRule> subscribe =
                translate(
                        who,
                        Action.SUBSCRIBE,
                        held,
                        List.of(LITERAL, "subscribePattern"),
                        Json.flag(defaults, "subscribe", false));
        boolean receivesAll = Json.flag(defaults, RECEIVE, true);
        List<AccessRule> receive =
                translate(who, Action.SUBSCRIBE, held, List.of(RECEIVE), receivesAll);
        for (AccessRule rule : subscribe) {
            if (!rule.allows() || receivesAll) {
                rules.add(rule);
                continue;
            }
            for (AccessRule other : receive) {
                String both =
                        other.allows() ? Filters.intersection(rule.filter(), other.filter()) : null;
                if (both != null) {
                    rules.add(new AccessRule(who, true, Action.SUBSCRIBE, both));
                }
            }
        }
        receive.stream().filter(rule -> !rule.allows()).forEach(rules::add);
        return rules.stream().distinct().toList();
    }

    private List<AccessRule> translate(
            Who who, Action action, List<JsonObject> held, List<String> types, boolean allowsElse) {
        List<AccessRule> ordered = new ArrayList<>();
        for (JsonObject role : held) {
            List<JsonObject> acls = byPriority(Json.objects(role, "acls"), "topic");
            for (String type : types) {
                acls.stream()
                        .filter(acl -> Json.text(acl, "acltype").equalsIgnoreCase(type))
                        .forEach(
                                acl -> {
                                    AccessRule rule =
                                            new AccessRule(
                                                    who,
                                                    Json.flag(acl, "allow", false),
                                                    action,
                                                    Json.text(acl, "topic"));
                                    if (type.equals(LITERAL)
                                            && !rule.allows()
                                            && Filters.hasWildcard(rule.filter())) {
                                        findings.leftOut(
                                                "access rule",
                                                rule.text(),
                                                "it forbids one way to write a filter; rules here are about topics");
                                    } else {
                                        ordered.add(rule);
                                    }
                                });
            }
        }
        if (allowsElse) {
            ordered.addAll(AccessRule.allowAll(who, action));
        }
        return FirstMatch.translate(ordered, findings);
    }
}
