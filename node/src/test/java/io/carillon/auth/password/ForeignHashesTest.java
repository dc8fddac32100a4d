package io.carillon.auth.password;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.config.auth.HashLayout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected hashes come from Python's hashlib. */
final class ForeignHashesTest {
    @ParameterizedTest
    @CsvSource({
        "PLAIN, NONE, pw",
        "AUTO, NONE, '$pbkdf2-sha512$i=2,l=32$c2FsdA$iBbMOq9xNzY5w0FQSbK2Vy+NK62NdkH/ZAKTnfUNtHo'",
        "MD5, PREFIX, 963E2232FA95666443F1EE9FFCDCEDA0",
        "SHA1, NONE, GpHWL3ymc5liWkNopqtdSjuqYHM=",
        "SHA256, SUFFIX, fe5002e3a1ba48a982f7c31fec72065d1b451547ce2290a766ba477bfec32182",
        "PBKDF2_SHA256, PREFIX, 3c671234e386cb307220d70ee15c4985160b8a8d",
        "AUTO, NONE, PBKDF2$sha256$2$c2FsdA==$Bh32FjQ8uYgwcXLiwwdL5j6VOygjfqlhhPaki+x6ilXy5sSGfKw08w==",
        "AUTO, NONE, pbkdf2_sha256$2$salt$Bh32FjQ8uYgwcXLiwwdL5j6VOygjfqlhhPaki+x6ilU="
    })
    void onlyThePasswordMatches(
            HashLayout.Algorithm algorithm, HashLayout.SaltPosition position, String hash)
            throws PasswordFileException {
        HashLayout layout = new HashLayout(algorithm, position, 3, true);
        assertTrue(
                ForeignHashes.matches(layout, hash, "salt".getBytes(UTF_8), "pw".getBytes(UTF_8)));
        assertFalse(
                ForeignHashes.matches(layout, hash, "salt".getBytes(UTF_8), "pW".getBytes(UTF_8)));
    }
}
