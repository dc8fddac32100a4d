package io.carillon.admin.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import io.carillon.admin.http.AccessModel.FileKind;
import io.carillon.admin.http.AccessModel.Rule;
import io.carillon.api.cli.importer.Probe;
import io.carillon.auth.password.NewPassword;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Applies random operator actions, and compares clients, explain and dry runs with a model. */
@Tag("slow")
final class AccessModelTest extends AccessFixture {
    private static final int STEPS = 40;
    private static final String END = "end";

    private final Map<String, String> secrets = new HashMap<>();
    private final List<String> history = new ArrayList<>();
    private AccessModel model;
    private Random random;

    static LongStream seeds() {
        return Seeds.tiered(0, 4);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theBrokerAgreesWithTheModel(long seed) throws Exception {
        random = new Random(new SplittableRandom(seed).nextLong());
        model = new AccessModel(FileKind.values()[Math.floorMod(seed, FileKind.values().length)]);
        populate();
        for (int step = 0; step < STEPS; step++) {
            act(pick(AccessModel.USERS), pick(List.of("g1", "g2")));
            verify();
        }
    }

    /**
     * Each user gets a persistent session that subscribes to all topics, and a retained message.
     */
    private void populate() throws Exception {
        NewPassword inFile = NewPassword.generate();
        secrets.put("fay", inFile.secret());
        Files.writeString(
                folder.resolve("users"),
                "fay:" + inFile.hash(false, Optional.empty()).getFirst() + "\n");
        Files.writeString(folder.resolve("acl.yaml"), model.fileText());
        restart();
        for (String user : List.of("ann", "ben", "root")) {
            secrets.put(user, device(user));
        }
        allowByDefault();
        ok("PUT acl", "{'rules':[{'allow':'all','topics':['#']}]}");
        for (String user : AccessModel.USERS) {
            ok("PATCH users/" + user, "{'addGroups':['g2']}");
            model.toggle(user + " in g2");
            try (Probe client = probe(user)) {
                assertTrue(client.publish("a/" + user, true) && client.subscribe(END));
                for (String topic : AccessModel.topics(user)) {
                    assertTrue(client.subscribe(topic));
                }
            }
        }
        model.rules.put("g2", List.of(new Rule(true, "all", "a/#")));
        ok("PUT groups/g2", group("g2"));
        ok("PUT acl", globalRules());
        verify();
    }

    /**
     * Sends the admin token, or the node would search the socket table for each request's owner.
     */
    @Override
    HttpNode.Answer send(String line, String body) throws IOException {
        String token = Files.readString(folder.resolve("data/admin.token")).strip();
        return node.send(line, body.replace('\'', '"'), "Authorization: Bearer " + token);
    }

    private void restart() throws Exception {
        history.add("restart");
        List<String> settings =
                new ArrayList<>(
                        List.of(
                                "cluster.shards=2",
                                "node.eventLoops=1",
                                "auth.allowAnonymous=false",
                                "auth.passwords.failuresMax=1000",
                                "auth.passwords.file=" + folder.resolve("users")));
        if (model.kind != FileKind.NONE) {
            settings.add("acl.file=" + folder.resolve("acl.yaml"));
        }
        start(settings.toArray(String[]::new));
    }

    private void act(String user, String group) throws Exception {
        AccessModel before = model.copy();
        switch (random.nextInt(14)) {
            case 0, 1 -> {
                model.rules.put(user, randomRules());
                change(
                        before,
                        "PUT acl",
                        "{'user':'" + user + "','rules':" + rules(user, "") + "}");
            }
            case 2, 3 -> {
                model.rules.put(group, randomRules());
                model.facts.remove("disabled " + group);
                change(before, "PUT groups/" + group, group(group));
            }
            case 4 -> {
                model.rules.put("global", randomRules());
                change(before, "PUT acl", globalRules());
            }
            case 5, 6 ->
                    change(
                            before,
                            "PATCH users/" + user,
                            "{'%sGroups':['%s']}"
                                    .formatted(
                                            model.toggle(user + " in " + group) ? "add" : "remove",
                                            group));
            case 7 ->
                    change(
                            before,
                            "PATCH access",
                            model.toggle("deny by default")
                                    ? "{'denyByDefault':true}"
                                    : "{'allowByDefault':true}");
            case 8 -> disableAndDelete(group);
            case 9 -> lockOut(user);
            case 10, 11 -> editFile(user);
            case 12 -> removeAndUndo(pick(List.of("ann", "ben")));
            default -> restart();
        }
    }

    private void disableAndDelete(String group) throws IOException {
        AccessModel before = model.copy();
        model.facts.add("disabled " + group);
        change(before, "PUT groups/" + group, group(group));
        verify();
        before = model.copy();
        model.facts.remove("disabled " + group);
        model.rules.remove(group);
        change(before, "DELETE groups/" + group, "");
    }

    /** Lifts the user's lockout if it has one, so that most steps have users who can log in. */
    private void lockOut(String user) throws IOException {
        AccessModel before = model.copy();
        List<String> states = List.of("disabled ", "banned ", "revoked ");
        String state =
                states.stream()
                        .filter(each -> model.facts.contains(each + user))
                        .findFirst()
                        .orElse(pick(states));
        boolean locked = model.toggle(state + user);
        history.add(state + user + " " + locked);
        switch (state) {
            case "disabled " ->
                    change(before, "PATCH users/" + user, "{'disabled':" + locked + "}");
            case "banned " ->
                    command("banned", "ban " + (locked ? "add" : "lift") + " --user " + user);
            default -> ok("POST users/" + user + (locked ? "/revoke" : "/reinstate"), "{}");
        }
    }

    private void editFile(String user) throws IOException {
        if (model.kind != FileKind.NONE) {
            model.rules.put("file " + user, randomRules());
            model.toggle(user + " filed g1");
            history.add(model.fileText());
            Files.move(
                    Files.writeString(folder.resolve("next"), model.fileText()),
                    folder.resolve("acl.yaml"),
                    StandardCopyOption.ATOMIC_MOVE);
            command("read", "acl reload");
        }
    }

    private void removeAndUndo(String user) throws Exception {
        AccessModel before = model.copy();
        model.toggle("removed " + user);
        change(before, "DELETE users/" + user, "");
        verify();
        model = before;
        if (random.nextBoolean()) {
            restart();
        }
        history.add("undo");
        ok("POST changes/" + rows(ok("GET changes", ""), "changes", "id").getFirst() + "/undo", "");
    }

    /** Compares the dry run with the model, then commits. */
    private void change(AccessModel before, String request, String body) throws IOException {
        history.add(request + " " + body);
        Set<String> expected = new TreeSet<>();
        model.gainsOver(before).forEach(each -> expected.add("true " + each));
        before.gainsOver(model).forEach(each -> expected.add("false " + each));
        JsonObject plan =
                body.isEmpty()
                        ? ok(request + "?dryRun=true", "")
                        : ok(request, "{'dryRun':true," + body.substring(1));
        JsonObject impact = plan.getAsJsonObject("impact");
        Set<String> reported = new TreeSet<>();
        if (impact != null) {
            assertTrue(impact.getAsJsonArray("incompleteNodes").isEmpty());
            reported.addAll(rows(impact, "effects", "gained", "kind", "user"));
        }
        reported.removeIf(each -> each.endsWith(" root"));
        agree(expected, reported, "dry run");
        ok(request, body);
    }

    private void verify() throws IOException {
        try (Probe root = new Probe(mqtt(), connectPacket("root", 0))) {
            for (String user : AccessModel.USERS) {
                String topic = pick(AccessModel.topics(user));
                agree(
                        model.logsIn(user) && model.may(user, "subscribe", topic),
                        !explain(user, topic).matches("(?s).*(may not receive|cannot reconnect).*"),
                        "explain offline " + user + " " + topic);
                agree(
                        model.may(user, "publish", "a/" + user),
                        !explain(user, "a/" + user).contains("retained message is withheld"),
                        "explain retained " + user);
                verifyClient(user, root);
            }
            verifyRetained(root);
        }
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(
                        () ->
                                ok("GET clients?state=AWAY", "").getAsJsonArray("clients").size()
                                        == AccessModel.USERS.size());
    }

    private void verifyClient(String user, Probe root) throws IOException {
        try (Probe client = probe(user)) {
            agree(model.logsIn(user), client.accepted(), "login " + user);
            if (!client.accepted()) {
                return;
            }
            List<String> topics = AccessModel.topics(user);
            for (String topic : topics) {
                assertTrue(root.publish(topic, false));
            }
            assertTrue(root.publish(END, false));
            List<String> received = new ArrayList<>();
            for (String next = client.next(); !next.equals(END); next = client.next()) {
                received.add(next);
            }
            agree(
                    topics.stream().filter(topic -> model.may(user, "subscribe", topic)).toList(),
                    received,
                    "deliveries to " + user);
            String asked = pick(topics);
            agree(
                    received.contains(asked),
                    explain(user, asked).contains("\"arrives\":true"),
                    "explain " + user + " " + asked);
            for (String topic : topics) {
                agree(
                        model.may(user, "publish", topic),
                        client.publish(topic, false),
                        user + " publishes " + topic);
                agree(
                        model.may(user, "subscribe", topic),
                        client.subscribe(topic),
                        user + " subscribes to " + topic);
            }
        }
    }

    private void verifyRetained(Probe root) throws IOException {
        assertTrue(root.publish("last", true) && root.subscribe("a/+") && root.subscribe("last"));
        Set<String> received = new TreeSet<>();
        for (String next = root.next(); !next.equals("last"); next = root.next()) {
            received.add(next);
        }
        agree(
                AccessModel.USERS.stream()
                        .filter(user -> model.may(user, "publish", "a/" + user))
                        .map(user -> "a/" + user)
                        .toList(),
                List.copyOf(received),
                "retained messages");
    }

    private void agree(Object expected, Object actual, String what) {
        assertEquals(
                expected,
                actual,
                () -> what + " with " + model.kind + " after\n" + String.join("\n", history));
    }

    private String explain(String client, String topic) throws IOException {
        return ok("GET explain?clientId=" + client + "&topic=" + topic, "").toString();
    }

    private Probe probe(String user) throws IOException {
        return new Probe(mqtt(), connectPacket(user, 3_600));
    }

    private Connect connectPacket(String user, long expirySeconds) {
        return new Connect(
                MqttVersion.V5,
                user,
                false,
                0,
                null,
                user,
                secrets.get(user).getBytes(UTF_8),
                ConnectProperties.expiringAfter(expirySeconds));
    }

    private String group(String name) {
        return "{'disabled':%s,'rules':%s}"
                .formatted(model.facts.contains("disabled " + name), rules(name, ""));
    }

    /** Returns the global rules, in which the observing user root keeps all permissions. */
    private String globalRules() {
        List<String> all = new ArrayList<>(rules("global", "'clients':['ann','ben','fay'],"));
        all.add(new Rule(true, "all", END).json(""));
        all.add(new Rule(true, "all", "#").json("'clients':['root'],"));
        return "{'rules':" + all + "}";
    }

    private List<String> rules(String owner, String selector) {
        return model.rulesOf(owner).stream().map(rule -> rule.json(selector)).toList();
    }

    private List<Rule> randomRules() {
        return Stream.generate(
                        () ->
                                new Rule(
                                        random.nextInt(3) > 0,
                                        pick(List.of("all", "publish", "subscribe")),
                                        pick(AccessModel.FILTERS)))
                .limit(random.nextInt(4))
                .toList();
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
