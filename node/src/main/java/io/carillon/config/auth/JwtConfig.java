package io.carillon.config.auth;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Clients that show a token (JWT) as their password. Source: RFC 7519, RFC 8725.
 *
 * @param keys the public keys of who makes tokens; there is at least this, a secret or
 *     introspection
 * @param secret file of what is shared with who makes tokens, for HMAC only
 * @param algorithms of signatures that are accepted, such as ES256
 * @param issuer whose tokens are accepted; empty for whoever has a key
 * @param audiences one of which a token has to be for; empty for any
 * @param clockSkewSeconds by which the clocks of issuer and broker may differ
 */
public record JwtConfig(
        Optional<PublicKeys> keys,
        Optional<Path> secret,
        List<String> algorithms,
        Optional<String> issuer,
        List<String> audiences,
        long clockSkewSeconds,
        Claims claims,
        TokenRequirements requirements,
        boolean disconnectOnKeyWithdrawal,
        Optional<IntrospectionConfig> introspection) {

    /** What a token means by omitting its groups. */
    public enum AbsentGroups {
        UNKNOWN,
        NONE
    }

    /** Issuers at which any account or workload can request a token for any audience. */
    private static final Pattern OPEN_ISSUER =
            Pattern.compile(
                    "accounts\\.google\\.com|actions\\.githubusercontent\\.com|//gitlab\\.com"
                            + "|kubernetes|//oidc\\.eks\\.|container\\.googleapis\\.com|aks\\.azure\\.com");

    /** What is allowed and probably not meant. */
    public List<String> warnings() {
        if (!audiences.isEmpty()
                && requirements.claims().isEmpty()
                && issuer.filter(OPEN_ISSUER.asPredicate()).isPresent()) {
            return List.of(
                    "any account or workload of "
                            + issuer.orElseThrow()
                            + " can request a token for auth.jwt.audience: set auth.jwt.requiredClaims to accept only yours");
        }
        return audiences.isEmpty()
                ? List.of(
                        "auth.jwt.audience is not set: tokens issued for other services are also accepted")
                : List.of();
    }

    /** The source of public keys. */
    public sealed interface PublicKeys {
        /** A file: a JSON Web Key Set (RFC 7517, 5), or PEM with keys or certificates. */
        record File(Path path) implements PublicKeys {}

        /**
         * A JSON Web Key Set that a service has.
         *
         * @param refreshMillis after which it is fetched again
         * @param discovered the URL is the issuer's, whose discovery document names the key set
         */
        record Url(RemoteConfig service, long refreshMillis, boolean discovered)
                implements PublicKeys {}
    }

    /**
     * The names of claims; a dot leads into an object.
     *
     * @param clientId says the only client id that the token is for
     * @param publish says the only topics that its client may publish to
     * @param subscribe says the only topics that its client may subscribe to
     */
    public record Claims(
            String userName,
            Optional<String> clientId,
            Optional<String> groups,
            Optional<NameSeparator> groupsSeparator,
            AbsentGroups absentGroups,
            Optional<String> publish,
            Optional<String> subscribe) {}
}
