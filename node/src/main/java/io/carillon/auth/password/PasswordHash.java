package io.carillon.auth.password;

import io.carillon.loop.AnyThread;

/** The stored hash of a password. Each kind limits the cost of a check. */
@AnyThread
public sealed interface PasswordHash
        permits Argon2Hash, BcryptHash, DigestHash, Pbkdf2Hash, SaltedHash, ScramKeys, SecretHash {
    /** The name of its algorithm, for operators. */
    String kind();

    /** Checks a password. This can take seconds of CPU, so never call it on a loop. */
    boolean matches(byte[] password);

    /**
     * Parses a hash of any kind.
     *
     * @throws PasswordFileException if it is invalid or too expensive to check; the message omits
     *     the hash
     */
    static PasswordHash parse(String text) throws PasswordFileException {
        if (text.startsWith(Argon2Hash.PREFIX)) {
            return Argon2Hash.parse(text);
        } else if (text.startsWith("$2")) {
            return BcryptHash.parse(text);
        } else if (text.startsWith(Pbkdf2Hash.PREFIX)) {
            return Pbkdf2Hash.parse(text);
        } else if (text.startsWith(Pbkdf2Hash.PHC_PREFIX)) {
            return Pbkdf2Hash.parsePhc(text, true);
        } else if (text.startsWith(SaltedHash.PREFIX)) {
            return SaltedHash.parse(text);
        } else if (text.startsWith(DigestHash.PREFIX)) {
            return DigestHash.parse(text);
        } else if (text.startsWith(ScramKeys.PREFIX)) {
            return ScramKeys.parse(text);
        } else if (text.startsWith(SecretHash.PREFIX)) {
            return SecretHash.parse(text);
        }
        throw new PasswordFileException(
                "no hash of a known kind (argon2id, bcrypt, $7$ or $6$ of mosquitto_passwd,"
                        + " SCRAM); if it is the password itself, replace it by its hash:"
                        + " mosquitto_passwd -U FILE does that");
    }
}
