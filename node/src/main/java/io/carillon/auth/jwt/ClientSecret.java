package io.carillon.auth.jwt;

import io.carillon.auth.AuthException;
import io.carillon.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;

/** Reads the broker's OAuth client secret. Blocks. */
public final class ClientSecret {
    private ClientSecret() {}

    public static String read(Path file) throws AuthException {
        try {
            String secret = TextFile.read(file).strip();
            if (secret.isEmpty()) {
                throw new AuthException(
                        file + " is empty; it must contain the OAuth client secret");
            }
            return secret;
        } catch (IOException e) {
            throw new AuthException(file + " cannot be read: " + e.getMessage(), e);
        }
    }
}
