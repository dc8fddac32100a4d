package io.carillon.auth.password;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.config.auth.HashLayout;
import io.carillon.config.auth.HashLayout.Algorithm;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** No malformed hash from a database matches a password. */
final class ForeignHashesFuzzTest {

    static Stream<byte[]> inputs() {
        return Stream.of(
                        "",
                        "\\xabababababababababababababababab",
                        "PBKDF2$sha512$1$c2FsdA==$AAAAAAAAAAAAAAAAAAAAAAAA",
                        "pbkdf2_sha256$2$salt$AAAAAAAAAAAAAAAAAAAAAAAA",
                        "pbkdf2_sha1$0$s$=")
                .map(each -> each.getBytes(UTF_8));
    }

    @MethodSource("inputs")
    @FuzzTest
    void anyHash(byte[] data) {
        String hash = new String(data, UTF_8);
        byte[] password = "a password that no input was derived from".getBytes(UTF_8);
        // A hash that names its algorithm may legitimately cost seconds.
        boolean cheap = hash.matches("(?is)pbkdf2.[^$]*\\$\\d{0,2}\\D.*");
        for (Algorithm algorithm :
                List.of(cheap ? Algorithm.AUTO : Algorithm.MD5, Algorithm.PBKDF2_SHA256)) {
            try {
                assertFalse(
                        ForeignHashes.matches(
                                new HashLayout(algorithm, HashLayout.SaltPosition.PREFIX, 1, true),
                                hash,
                                new byte[1],
                                password));
            } catch (PasswordFileException e) {
                assertFalse(e.getMessage().isBlank());
            }
        }
    }
}
