package io.carillon.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Valid but probably unintended settings, which are logged at startup. */
final class WarningsTest {

    @ParameterizedTest
    @CsvSource({
        "false,    127.0.0.1:0, no client can connect",
        "loopback, 0.0.0.0:0,   only clients on this host can connect",
        "loopback, '[::]:0',    only clients on this host can connect",
        "loopback, '[::1]:0',   ''",
        "loopback, localhost:0, ''",
        "true,     0.0.0.0:0,   any client that reaches a listener",
        "true,     127.0.0.1:0, ''"
    })
    void ofAnonymousAccess(String policy, String bind, String words) throws ConfigException {
        var config =
                Configs.read("", "auth.allowAnonymous=" + policy, "listeners.tcp.bind=" + bind);
        var warnings = new ArrayList<>(config.warnings());
        config.needForStoredUsers().ifPresent(warnings::add);
        assertEquals(words.isEmpty() ? 0 : 1, warnings.size());
        assertTrue(words.isEmpty() || warnings.getFirst().contains(words), warnings.toString());
    }

    /** Without an authentication method, rules for users apply to no client. */
    @ParameterizedTest
    @CsvSource({
        "auth.allowAnonymous=true,                                                false",
        "auth.passwords.file=FILE,                                                true",
        "auth.jwt.secretFile=FILE auth.jwt.algorithms=HS256,                      true",
        "listeners.tls.tls.clientAuth=optional,                                   true",
        "listeners.tls.tls.clientAuth=required auth.certificate.userName=none,    false",
        "mqttsn.users=pump-7=ann,                                                 false",
        "mqttsn.users=pump-7=ann listeners.sn.type=mqttsn listeners.sn.bind=localhost:0, true"
    })
    void ofNoWayToConnectAsAUser(String settings, boolean namesUsers, @TempDir Path folder)
            throws Exception {
        Path file = Files.createFile(folder.resolve("file"));
        String listener =
                "listeners.tls.type=mqtts listeners.tls.bind=localhost:0"
                        + " listeners.tls.tls.certificate=FILE listeners.tls.tls.privateKey=FILE"
                        + " listeners.tls.tls.clientCa=FILE ";
        String all = (settings.startsWith("listeners.tls") ? listener : "") + settings;
        String[] sets = all.replace("FILE", file.toString()).split(" ");
        assertEquals(namesUsers, Configs.read("", sets).namesUsers());
    }

    @ParameterizedTest
    @CsvSource({
        "'', ''",
        "listeners.tcp.bind=0.0.0.0:1883, no WebSocket listener",
        "listeners.websocket.bind=0.0.0.0:8083, ''"
    })
    void aNoteTellsThatWebSocketIsGone(String set, String words) throws ConfigException {
        var notes = set.isEmpty() ? Configs.read("").notes() : Configs.read("", set).notes();
        assertEquals(words.isEmpty() ? 0 : 1, notes.size(), notes.toString());
        assertTrue(words.isEmpty() || notes.getFirst().contains(words), notes.toString());
    }

    @Test
    void noneOfAnOpenIssuerOnceItHasTheClaimsThatItNeeds() throws Exception {
        String yaml = "auth: {jwt: {issuer: 'https://kubernetes.default.svc', audience: mqtt}}";
        assertTrue(Configs.problems(yaml).getFirst().contains("auth.jwt.requiredClaims"));
        assertEquals(List.of(), Configs.read(yaml, "auth.jwt.requiredClaims=sub=app").warnings());
    }

    @Test
    void ofTokensThatWereMadeForOthers(@TempDir Path folder) throws Exception {
        Path secret = Files.createFile(folder.resolve("secret"));
        String[] settings = {"auth.jwt.secretFile=" + secret, "auth.jwt.algorithms=HS256", ""};
        settings[2] = "auth.jwt.audience=mqtt";
        assertEquals(List.of(), Configs.read("", settings).warnings());
        settings[2] = "auth.jwt.issuer=me";
        var warnings = Configs.read("", settings).warnings();
        assertTrue(warnings.getFirst().startsWith("auth.jwt.audience is not set"));
    }
}
