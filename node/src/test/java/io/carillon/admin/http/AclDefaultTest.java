package io.carillon.admin.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.testing.UserClient;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An allow rule needs a choice of the default, however it is added. */
@Tag("slow")
final class AclDefaultTest extends AccessFixture {
    private static final String RULES = "'rules':[{'allow':'all','topics':['devices/%u/#']}]";
    private static final String BOTH_COMMANDS =
            "access set --default allow.*access set --default deny";

    @Test
    void everyCallRejectsTheFirstAllowRule() throws Exception {
        start();
        device("ann");
        for (String line : List.of("PUT acl", "PUT groups/g", "PUT users/ann", "PUT users/ben")) {
            String error = send(line, "{" + RULES + "}").body();
            assertTrue(error.matches("(?s).*" + BOTH_COMMANDS + ".*"), line + ": " + error);
        }
        for (String owner : List.of("", " --user ann", " --group g")) {
            fails(1, BOTH_COMMANDS, "acl allow all a" + owner);
            command(BOTH_COMMANDS, "acl allow all a --dry-run" + owner);
        }
        for (String section : List.of("acl: {%s}", "groups: {g: {%s}}", "users: {cid: {%s}}")) {
            String manifest = section.formatted("rules: [{allow: all, topics: [a]}]");
            fails(2, BOTH_COMMANDS, applying(manifest + "\nbans: {'user:x': {}}"));
            fails(2, BOTH_COMMANDS, applying(manifest + "\naccess: {denyByDefault: false}"));
        }
        assertFalse(ctl.run("export").matches("(?s).*(allow:|user:x).*"));
    }

    @Test
    void denyRulesAndStreamRulesNeedNoChoice() throws Exception {
        start();
        command("is added", "acl deny all keys");
        command("is added", "acl allow subscribe $stream/s/#");
    }

    @ParameterizedTest
    @ValueSource(strings = {"allow", "deny"})
    void theChoiceDecidesAboutOtherTopics(String choice) throws Exception {
        start();
        command("are changed", "access set --default " + choice);
        start();
        command("default +" + choice, "access show");
        ok("PUT acl", "{" + RULES + "}");
        try (UserClient ann = connect("ann", device("ann"))) {
            assertTrue(ann.publishes("devices/ann/up"));
            assertEquals(choice.equals("allow"), ann.publishes("devices/ben/up"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"allowByDefault", "denyByDefault"})
    void aManifestMayMakeTheChoice(String key) throws Exception {
        start();
        String rules = "{rules: [{allow: all, topics: [a]}]}";
        command(
                "4 changes applied",
                applying(
                        "groups: {g: %s}\nusers: {u: %s}\nacl: %s\naccess: {%s: true}"
                                .formatted(rules, rules, rules, key)));
        command(key + ": true", "export");
        fails(2, "either", applying("access: {allowByDefault: true, denyByDefault: true}"));
    }

    /** The state of a broker that got its rules from an earlier release. */
    @Test
    void existingAllowRulesDoNotBlockOtherChanges() throws Exception {
        start();
        command("are changed", "access set --default allow");
        ok("PUT users/ann", "{'generateSecret':true," + RULES + "}");
        ok("PUT groups/g", "{" + RULES + "}");
        command("are changed", "access set --default config");

        command("is disabled", "group disable g");
        command("is changed", "user password ann --generate");
        command("is added", "acl deny all keys --user ann");
        command("No changes", applying(ctl.run("export").replaceFirst("exit 0$", "")));
        fails(1, BOTH_COMMANDS, "acl allow all more --user ann");
    }

    @Test
    void restrictingCommandsNameConnectedClientsFirst() throws Exception {
        start();
        try (UserClient pump =
                new UserClient(mqtt(), "pump", "ann", device("ann"), 0, "status").accepted()) {
            assertTrue(pump.publishes("up"));
            fails(
                    1,
                    "(?s)pump .user ann. may no longer publish to up.*add --yes",
                    "access set --default deny");
            assertTrue(pump.publishes("up"));

            command(
                    "(?s)pump .user ann. loses its will, so status keeps.*is added",
                    "acl deny all status");
            command(
                    "(?s)may no longer publish to up.*applied",
                    applying("acl: {rules: [{deny: all, topics: [up]}]}"));
            assertFalse(ctl.run("ban", "add", "--network", "127.128.0.0/9").contains("pump"));
            command(
                    "(?s)pump .user ann. is disconnected.*is banned",
                    "ban add --network 127.0.0.0/9");
        }
    }
}
