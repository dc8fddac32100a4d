package io.carillon.config.auth;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Clients that send a token (JWT) as their password. Source: RFC 7519, RFC 8725.
 *
 * @param keys the issuer's public keys; this, a secret or introspection is required
 * @param secret the file of the secret that is shared with the issuer, for HMAC only
 * @param algorithms the accepted signature algorithms, such as ES256
 * @param issuer the accepted issuer; empty for any that has a key
 * @param audiences a token must name one of them; empty for any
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
        Optional<IntrospectionConfig> introspection,
        String userPrefix,
        boolean readyWithoutKeys) {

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

    /** Where it is configured, such as {@code auth.jwt}. */
    public String section() {
        return requirements.prefix().substring(0, requirements.prefix().length() - 1);
    }

    public String key(String name) {
        return requirements.prefix() + name;
    }

    /** The accepted values of iss; empty for any. */
    public List<String> issuerNames() {
        return Stream.concat(issuer.stream(), requirements.issuerAliases().stream())
                .distinct()
                .toList();
    }

    public boolean introspectsJwts() {
        return introspection.flatMap(IntrospectionConfig::jwts).orElse(false);
    }

    /** Why the provider's tokens for other applications or accounts would log in, if they would. */
    Optional<String> whyOpenToStrangers() {
        if (!requirements.claims().isEmpty()) {
            return Optional.empty();
        }
        String anyToken = "; " + key("requiredClaims") + "=sub accepts them all";
        if (issuer.filter(OPEN_ISSUER.asPredicate()).isPresent()) {
            return Optional.of(
                    "any account or workload of %s can request a token for any audience: set %s to accept only yours%s"
                            .formatted(issuer.orElseThrow(), key("requiredClaims"), anyToken));
        }
        boolean ofProvider =
                keys.filter(each -> each instanceof PublicKeys.Url url && url.discovered())
                        .isPresent();
        return ofProvider && audiences.isEmpty() && requirements.scopes().isEmpty()
                ? Optional.of(
                        "the provider also issues tokens for other applications: set %s to accept only those for this broker%s"
                                .formatted(key("audience"), anyToken))
                : Optional.empty();
    }

    public List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (audiences.isEmpty()) {
            warnings.add(
                    key("audience")
                            + " is not set: tokens issued for other services are also accepted");
        }
        if (!algorithms.isEmpty()
                && introspection.filter(each -> each.jwts().isEmpty()).isPresent()) {
            warnings.add(
                    "signed JWTs are not introspected, so one that is revoked at the provider works until it expires: set "
                            + key("introspection.jwts")
                            + " to true, or to false to accept that");
        }
        return warnings;
    }

    public sealed interface PublicKeys {
        /** A file: a JSON Web Key Set (RFC 7517, 5), or PEM with keys or certificates. */
        record File(Path path) implements PublicKeys {}

        /**
         * A JSON Web Key Set that is fetched from a URL.
         *
         * @param refreshMillis the interval between fetches
         * @param discovered true if the URL is the issuer's, whose discovery document names the key
         *     set
         * @param tokenFile has the bearer token for both requests
         */
        record Url(
                RemoteConfig service,
                long refreshMillis,
                boolean discovered,
                Optional<Path> tokenFile)
                implements PublicKeys {}
    }

    /**
     * The names of claims; a dot selects a nested member.
     *
     * @param clientId restricts the token to one client ID
     * @param publish restricts the topics to publish to
     * @param subscribe restricts the topics to subscribe to
     */
    public record Claims(
            String userName,
            Optional<String> clientId,
            Optional<String> groups,
            Optional<NameSeparator> groupsSeparator,
            AbsentGroups absentGroups,
            boolean absentGroupsGiven,
            Optional<String> publish,
            Optional<String> subscribe,
            Map<String, String> attributes) {}
}
