package io.carillon.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.config.auth.AnonymousPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which clients may connect, depending on the configuration. */
final class AuthConfigTest {
    private static final String ADMINS =
            "admin.oidc.issuer=https://a.example admin.oidc.roles=a=read admin.oidc.audience=api ";

    @TempDir static Path folder;

    @BeforeEach
    void makeFile() throws Exception {
        Files.writeString(folder.resolve("file"), "");
    }

    private static String[] settings(String text) {
        return Stream.of(text.split(" "))
                .map(each -> each.replace("FILE", folder.resolve("file").toString()))
                .toArray(String[]::new);
    }

    /** Once an authentication method is configured, anonymous clients are refused. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "auth.jwt.secretFile=FILE auth.jwt.algorithms=HS256",
                "auth.jwt.keys=https://a.example/keys auth.jwt.algorithms=ES256",
                "auth.http.url=http://127.0.0.1:8080/mqtt",
                "auth.jwt.issuer=https://a.example auth.jwt.audience=mqtt",
                "auth.jwt.issuer=https://accounts.google.com auth.jwt.requiredClaims=sub",
                "auth.jwt.introspection.url=https://a.example auth.jwt.introspection.clientId=c auth.jwt.introspection.clientSecretFile=FILE",
                "listeners.a.type=mqtts listeners.a.bind=127.0.0.1:1 listeners.a.tls.certificate=FILE"
                        + " listeners.a.tls.privateKey=FILE listeners.a.tls.clientCa=FILE"
                        + " listeners.a.tls.clientAuth=optional"
            })
    void anonymousClientsAreForWhereNobodyIsKnown(String text) throws ConfigException {
        assertEquals(
                AnonymousPolicy.FALSE, Configs.read("", settings(text)).auth().allowAnonymous());
        String[] written = settings(text + " auth.allowAnonymous=loopback");
        assertEquals(AnonymousPolicy.LOOPBACK, Configs.read("", written).auth().allowAnonymous());
    }

    /**
     * Users may take any client ID, unless the configuration or each credential specifies its
     * owner.
     */
    @ParameterizedTest
    @CsvSource({
        "auth.passwords.file=FILE, true",
        "auth.passwords.file=FILE auth.clientId=user, false",
        "auth.passwords.file=FILE auth.clientId=user-prefix, false",
        "auth.http.url=http://127.0.0.1:8080/mqtt, true",
        "auth.jwt.secretFile=FILE auth.jwt.algorithms=HS256, true",
        "auth.jwt.secretFile=FILE auth.jwt.algorithms=HS256 auth.jwt.clientIdClaim=id, false",
        "auth.allowAnonymous=true, false"
    })
    void usersMayTakeClientIds(String text, boolean free) throws ConfigException {
        assertEquals(free, Configs.read("", settings(text)).auth().leavesClientIdsFree());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "auth.jwt.secretFile=FILE | auth.jwt needs auth.jwt.algorithms: ",
                "auth.jwt.secretFile=FILE auth.jwt.algorithms=none"
                        + " | option --set: auth.jwt.algorithms: 'none' is not a signature algorithm",
                "auth.jwt.secretFile=FILE auth.jwt.algorithms=HS256,RS256"
                        + " | auth.jwt.keys and an algorithm such as ES256 in",
                "auth.jwt.keys=FILE auth.jwt.algorithms=HS256"
                        + " | auth.jwt.secretFile and an algorithm such as HS256 in",
                "auth.jwt.keys=http://a.example/keys auth.jwt.algorithms=ES256"
                        + " | option --set: auth.jwt.keys: 'http://a.example/keys' is not a URL that",
                "auth.jwt.issuer=http://a.example | option --set: auth.jwt.issuer needs keys",
                "admin.oidc.issuer=https://a.example | option --set: admin.oidc.issuer needs admin.oidc.roles",
                ADMINS
                        + "auth.jwt.issuer=https://a.example auth.jwt.requiredClaims=sub | option --set: a device",
                ADMINS
                        + "auth.jwt.issuer=https://a.example auth.jwt.audience=mqtt,api | option --set: a device",
                "auth.jwt.issuer=https://a.example | the provider also issues tokens for other applications",
                "auth.jwt.issuer=https://accounts.google.com auth.jwt.audience=mqtt | any account or workload",
                "auth.jwt.issuer=me | option --set: auth.jwt.issuer needs keys that verify tokens",
                "auth.http.url=https://me:secret@a.example | option --set: auth.http.url: "
            })
    void invalidSettingsAreNamed(String text, String problem) {
        List<String> problems = Configs.problems("", settings(text));
        assertEquals(
                problem,
                problems.getFirst()
                        .substring(0, Math.min(problem.length(), problems.getFirst().length())),
                problems.toString());
    }

    @Test
    void aFileThatIsNotThereIsNamed() {
        List<String> problems =
                Configs.problems("", "auth.jwt.keys=no-file", "auth.jwt.algorithms=ES256");
        assertEquals(1, problems.size());
    }
}
