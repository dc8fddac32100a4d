package io.carillon.admin.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.auth.password.CheapHash;
import io.carillon.testing.UserClient;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Run-time management of listeners that have their own files. */
final class ListenerAccessTest extends AccessFixture {
    private void startWithOwnFiles() throws Exception {
        String hash = CheapHash.of("pw");
        start(
                "listeners.tcp.auth.passwordFile="
                        + Files.writeString(folder.resolve("own"), "ann:" + hash + "\n"),
                "listeners.tcp.acl.file="
                        + Files.writeString(folder.resolve("acl"), "pattern readwrite a\n"),
                "listeners.tcp.acl.storedAllowRules=true");
    }

    @Test
    void storedRulesAndDryRunsReachTheUsersOfAListener() throws Exception {
        startWithOwnFiles();
        command("user +ann .*gains publish +b .*on listener tcp", "acl allow publish b --dry-run");
        command("but denied on listener tcp", "acl check --user ann publish b");
        try (UserClient ann = connect("ann", "pw")) {
            assertFalse(ann.publishes("b"));
            command("is added", "acl allow publish b --user ann");
            assertTrue(ann.publishes("b"));
            ok("PUT acl", "{'user':'ann','rules':[]}");
            assertFalse(ann.publishes("b"));
        }
    }

    @Test
    void aResetOrRemovalNamesThePasswordThatItLeavesValid() throws Exception {
        startWithOwnFiles();
        send("DELETE users/ann", "").assertProblem(404, "stays valid");
        assertEquals("[]", ok("PATCH users/ann", "{'disabled':true}").get("warnings").toString());
        assertTrue(login("ann", "pw").isError());
        command("user +ann .*gains connect", "user remove ann --dry-run");
        command("stays valid", "user password ann --generate");
        command("stays valid", "user remove ann --yes");
    }

    @Test
    void aListenerThatIgnoresPasswordsTreatsUsersAsAnonymous() throws Exception {
        startMixed("listeners.tcp.auth.ignorePasswords=true");
        String secret = device("ann");
        assertFalse(login("ann", "wrong").isError());
        ok("PATCH access", "{'denyAnonymous':true}");
        assertTrue(login("ann", secret).isError());
    }
}
