package io.carillon.admin.http;

import static io.carillon.mqtt.packet.ReasonCode.NOT_AUTHORIZED;
import static io.carillon.mqtt.packet.ReasonCode.SUCCESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.testing.Carillonctl;
import io.carillon.testing.UserClient;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored passwords end anonymous access, and the operator learns first whom that locks out. */
@Tag("slow")
final class FirstPasswordTest extends AccessFixture {
    private UserClient anonymous() throws IOException {
        return new UserClient(mqtt(), "old-app", null, null, 0, null).accepted();
    }

    @Test
    void noCommandLocksOutAConnectedClientWithoutConfirmation() throws Exception {
        start();
        command("is added", "user add by-certificate --no-password");
        String users =
                Files.writeString(folder.resolve("u.csv"), "name,password\nb,pw\n").toString();
        try (UserClient app = anonymous()) {
            for (String line :
                    List.of(
                            "user add a --generate",
                            "user add a",
                            "user password by-certificate --generate",
                            "user import " + users,
                            applying("users: {c: {password: pw}}"))) {
                fails(1, "(?s)old-app .anonymous. is disconnected.*add --yes", line);
            }
            assertTrue(app.publishes("a"));
            assertEquals(List.of("by-certificate"), rows(ok("GET users", ""), "users", "name"));

            command("is added", "user add a --generate --yes");
            app.expectRevoked();
        }
    }

    @Test
    void redirectedInputIsNotTakenAsTheAnswerOnATerminal() throws Exception {
        start();
        Carillonctl.Program program = ctl.program();
        Map<String, String> terminal =
                Map.of("HOME", folder.toString(), "CARILLONCTL_SCREEN", "24 80");
        ctl =
                new Carillonctl(
                        ctl.address(),
                        folder,
                        (_, out, err, arguments) -> program.run(terminal, out, err, arguments));
        try (UserClient app = anonymous()) {
            fails(1, "add --yes", "user add a");
            command("(?s)old-app.*1 change applied", applying("access: {denyAnonymous: true}"));
            app.expectRevoked();
        }
    }

    @Test
    void anonymousAccessStaysOffWithoutUsersAndAfterARestart() throws Exception {
        start();
        command("is added", "user add a --generate");
        assertEquals(NOT_AUTHORIZED, login(null, null));
        command("is removed", "user remove a --yes");
        start();
        assertEquals(NOT_AUTHORIZED, login(null, null));
        assertTrue(ok("GET access", "").getAsJsonObject("anonymousListeners").isEmpty());
    }

    @Test
    void theApiNamesTheClientsInADryRunAndInItsResponse() throws Exception {
        start();
        try (UserClient app = anonymous()) {
            var planned = ok("PUT users/a", "{'generateSecret':true,'dryRun':true}");
            assertEquals(
                    List.of("old-app connect"),
                    rows(planned.getAsJsonObject("impact"), "losses", "clientId", "action"));
            assertTrue(app.publishes("a"));
            var done = ok("PUT users/a", "{'generateSecret':true}");
            assertTrue(done.get("warnings").toString().contains("disconnects old-app"));
            app.expectRevoked();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "auth.allowAnonymous=true",
                "auth.allowAnonymous=loopback",
                "listeners.tcp.auth.allowAnonymous=loopback"
            })
    void anExplicitSettingKeepsAnonymousClients(String setting) throws Exception {
        start(setting);
        try (UserClient app = anonymous()) {
            assertFalse(ctl.run("user", "add", "a", "--generate").contains("old-app"));
            command("^a ", "user list");
            assertEquals(SUCCESS, login(null, null));
            assertTrue(app.publishes("a"));
        }
    }

    @Test
    void autoIsNoExplicitSetting() throws Exception {
        start("auth.allowAnonymous=auto");
        device("a");
        assertEquals(NOT_AUTHORIZED, login(null, null));
    }
}
