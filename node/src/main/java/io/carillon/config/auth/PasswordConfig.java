package io.carillon.config.auth;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Problems;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Values;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Users with passwords.
 *
 * @param file of lines USER:HASH
 */
public record PasswordConfig(Path file) {
    public static final KeyGroup KEYS = new KeyGroup();

    public static final Key<Path> FILE =
            KEYS.optional(
                    "auth.passwords.file",
                    Types.PATH,
                    "mqtt-users",
                    "File of users, lines of USER:HASH, read again when it changes; carillonctl"
                            + " user and mosquitto_passwd write it");

    static final Key<Integer> FAILURES_MAX =
            KEYS.of(
                    "auth.passwords.failuresMax",
                    Types.integer(1, 1_000_000),
                    "10",
                    "Wrong passwords a minute for a user at one address, also at auth.http, after"
                            + " which none is looked at of who guesses; ten times as many for an"
                            + " address, or a user, in all");

    static Optional<PasswordConfig> from(Values values, Problems problems) {
        return values.file(FILE, problems).map(PasswordConfig::new);
    }
}
