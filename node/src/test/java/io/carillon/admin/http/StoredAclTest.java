package io.carillon.admin.http;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import io.carillon.testing.UserClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class StoredAclTest extends AccessFixture {
    @Test
    void changesApplyToConnectedClientsAndExplainNamesTheRule() throws Exception {
        startMixed();
        try (UserClient ann =
                        new UserClient(mqtt(), "c", "ann", device("ann"), 0, null).accepted();
                UserClient other = connect(null, null)) {
            assertTrue(ann.subscribes("in/#"));
            assertTrue(ann.publishes("out"));
            command("is added", "acl deny all out in/secret --group quiet");
            ok("PATCH users/ann", "{'addGroups':['quiet']}");
            await().atMost(UserClient.DEADLINE).until(() -> !ann.publishes("out"));
            assertTrue(other.publishes("in/secret"));
            assertTrue(other.publishes("in/public"));
            assertEquals("in/public", ann.nextTopic());
            String explained = ok("GET explain?clientId=c&topic=in/secret", "").toString();
            assertTrue(explained.contains("group quiet, rule 1: deny all in/secret"), explained);
            command("1 +deny +all +out, in/secret", "acl list --group quiet");
            command("quiet +1 +enabled", "group list");
            command("is removed", "group remove quiet --yes");
            assertTrue(ann.publishes("out"));
        }
    }

    @Test
    void aDryRunListsExactlyWhatClientsWouldLose() throws Exception {
        startMixed();
        try (UserClient durable =
                        new UserClient(mqtt(), "a", "ann", device("ann"), 60, "x/will").accepted();
                UserClient clean = new UserClient(mqtt(), "b", null, null, 0, null).accepted();
                UserClient unaffected = connect(null, null)) {
            assertTrue(
                    durable.subscribes("x/1")
                            && clean.subscribes("+/2")
                            && clean.publishes("x/3")
                            && unaffected.subscribes("y")
                            && unaffected.publishes("z"));
            String rules = "'dryRun':true,'rules':[{'deny':'all','topics':['x/#']}]}";
            JsonObject impact = ok("PUT acl", "{" + rules).getAsJsonObject("impact");
            assertEquals(
                    List.of("a subscribe x/1", "a will x/will", "b publish x/3", "b subscribe +/2"),
                    rows(impact, "losses", "clientId", "action", "topic"));
            assertEquals(2, impact.get("clients").getAsInt());
            assertTrue(impact.getAsJsonArray("incompleteNodes").isEmpty());
            assertEquals(
                    List.of("a", "a"),
                    rows(
                            ok("PUT acl", "{'user':'ann'," + rules).getAsJsonObject("impact"),
                            "losses",
                            "clientId"));
            assertTrue(durable.publishes("x/3"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"deny-wins", "first-match"})
    void storedRulesExtendAFileButCannotOverrideItsDenials(String order) throws Exception {
        Path file =
                Files.writeString(
                        folder.resolve("acl.yaml"),
                        "order: "
                                + order
                                + "\ngroups: {staff: [ann]}\nrules:\n- {deny: all, topics: s/keys}\n- {group: lab, allow: all, topics: 'f/#'}\n");
        start(
                "acl.file=" + file,
                "listeners.own.type=mqtt",
                "listeners.own.bind=127.0.0.1:0",
                "listeners.own.acl.file=" + file);
        ok("PUT users/ann", "{'groups':['lab']}");
        command("is added", "acl allow all s/# --group staff");
        command("is added", "acl deny all f/keys");
        for (String action : List.of("publish ", "subscribe ", "receive ")) {
            check(0, "acl.yaml:5", action + "f/1");
            check(0, "group staff, rule 1", action + "s/1");
            check(1, "acl.yaml:4", action + "s/keys");
            check(1, "global ACL, rule 1", action + "f/keys --listener own");
            check(1, "no rule allows", action + "s/1 --listener own");
        }
        command("is removed", "acl remove 1");
        command("acl.yaml:4: deny", "acl list");
        ctl.expect(1, "read-only", "acl", "remove", "1");
    }

    private void check(int exit, String rule, String arguments) {
        ctl.expect(exit, rule, ("acl check --user ann " + arguments).split(" "));
    }

    @Test
    void willsAndRetainedMessagesFollowTheirAuthorsOwnRules() throws Exception {
        startMixed();
        String secret = device("ann");
        ok("PATCH access", "{'denyByDefault':true}");
        command("is added", "acl allow subscribe #");
        command("is added", "acl allow publish revoked --user ann");
        command("is added", "acl allow publish kept --user ann");
        try (UserClient watcher = connect(null, null)) {
            try (UserClient ann =
                    new UserClient(mqtt(), "a", "ann", secret, 0, "revoked").accepted()) {
                assertTrue(ann.publishes("revoked", true) && ann.publishes("kept", true));
                command("is removed", "acl remove 1 --user ann");
                check(1, "no rule allows", "publish revoked");
                assertTrue(watcher.subscribes("#"));
                assertEquals("kept", watcher.nextTopic());
            }
            new UserClient(mqtt(), "a", "ann", secret, 0, "kept").accepted().close();
            assertEquals("kept", watcher.nextTopic());
        }
        startMixed();
        try (UserClient watcher = connect(null, null)) {
            assertTrue(watcher.subscribes("revoked") && watcher.subscribes("kept"));
            assertEquals("kept", watcher.nextTopic());
        }
    }

    @Test
    void invalidRulesAreRejectedByNumber() throws Exception {
        start();
        for (String rule :
                List.of(
                        "'topics':['a']",
                        "'allow':'all','deny':'all','topics':['a']",
                        "'allow':'read','topics':['a']",
                        "'allow':'all'",
                        "'allow':'all','topics':['']",
                        "'allow':'all','topics':['a/#/b']",
                        "'allow':'all','topics':['a'],'maxQos':3",
                        "'deny':'all','topics':['a'],'retain':false")) {
            send("PUT acl", "{'rules':[{'deny':'all','topics':['#']},{" + rule + "}]}")
                    .assertProblem(400, "rule 2: ");
        }
        assertEquals(0, ok("GET acl", "").get("revision").getAsInt());
    }
}
