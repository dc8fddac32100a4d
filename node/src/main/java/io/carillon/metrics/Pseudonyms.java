package io.carillon.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.util.HexFormat;
import javax.crypto.KeyGenerator;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * Stable replacements for client IDs. The key is random and lasts for one run, because a plain hash
 * would confirm a guessed ID. One thread at a time.
 */
final class Pseudonyms {
    private static final String ALGORITHM = "HmacSHA256";
    private static final int BYTES = 6;

    private @Nullable Key key;

    String of(String name) {
        try {
            if (key == null) {
                key = KeyGenerator.getInstance(ALGORITHM).generateKey();
            }
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return "hidden-"
                    + HexFormat.of().formatHex(mac.doFinal(name.getBytes(UTF_8)), 0, BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM lacks " + ALGORITHM, e);
        }
    }
}
