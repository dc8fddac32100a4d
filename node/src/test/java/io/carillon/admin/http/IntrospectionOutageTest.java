package io.carillon.admin.http;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.carillon.auth.jwt.TokenVerifier;
import io.carillon.auth.jwt.Verdict;
import io.carillon.config.Configs;
import io.carillon.config.auth.JwtConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opaque tokens while their provider is down. */
final class IntrospectionOutageTest {
    private volatile Instant now = Instant.now();

    @Test
    void onlyUnexpiredTokensThatWereLastActiveAreAccepted(@TempDir Path folder) throws Exception {
        try (FakeProvider provider = new FakeProvider();
                TokenVerifier verifier = open(provider, folder)) {
            for (String token : List.of("good", "revoked")) {
                provider.opaque.put(token, "{'active':true,'sub':'ann'}");
                assertInstanceOf(Verdict.Valid.class, verifier.introspect(token).join());
            }
            provider.opaque.remove("revoked");
            await().until(() -> verifier.introspect("revoked").join() instanceof Verdict.Invalid);
            provider.down = true;
            await().until(
                            () ->
                                    verifier.introspect("revoked").join()
                                            instanceof Verdict.Unavailable);
            assertInstanceOf(Verdict.Valid.class, verifier.introspect("good").join());
            now = now.plusSeconds(7_200);
            assertInstanceOf(Verdict.Invalid.class, verifier.introspect("good").join());
        }
    }

    private TokenVerifier open(FakeProvider provider, Path folder) throws Exception {
        JwtConfig config =
                Configs.read(
                                "auth: {jwt: {introspection: {clientId: broker, cache: 1s}}}",
                                "auth.jwt.issuer=" + provider.url(),
                                "auth.jwt.requiredClaims=sub",
                                "auth.jwt.introspection.clientSecretFile="
                                        + Files.writeString(folder.resolve("secret"), "s"))
                        .auth()
                        .issuers()
                        .getFirst();
        return new TokenVerifier(config, () -> now, Optional.empty(), () -> {});
    }
}
