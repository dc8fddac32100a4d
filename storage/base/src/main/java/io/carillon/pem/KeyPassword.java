package io.carillon.pem;

import java.util.Optional;

/**
 * The password of a private key.
 *
 * @param text empty if none is given
 * @param setting where it is given, in the words of whoever reads an error message
 */
public record KeyPassword(Optional<String> text, String setting) {
    @Override
    public String toString() {
        return setting; // without the password
    }
}
