package io.carillon.config.auth;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Problems;
import io.carillon.config.schema.ServiceUrl;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Units;
import io.carillon.config.schema.ValueType;
import io.carillon.config.schema.Values;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Verification of opaque tokens by their issuer. Source: RFC 7662.
 *
 * @param discovered the service's URL is the issuer's, whose discovery document names the endpoint
 * @param cacheMillis 0 disables the cache
 * @param outageCacheMillis how long an active token is remembered for an outage
 * @param jwts whether signed JWTs are introspected too; empty if the operator has not chosen
 */
public record IntrospectionConfig(
        RemoteConfig service,
        boolean discovered,
        String clientId,
        Path clientSecretFile,
        int callsMax,
        long cacheMillis,
        long outageCacheMillis,
        int cacheEntriesMax,
        Optional<Boolean> jwts) {
    private static final String PREFIX = "auth.jwt.introspection.";
    static final ValueType<String> ID =
            Types.text(Pattern.compile("\\S{1,1000}"), "an identifier, without spaces");

    public static final KeyGroup KEYS = new KeyGroup();

    public static final Key<String> CLIENT_ID =
            KEYS.optional(
                    PREFIX + "clientId",
                    ID,
                    "carillon",
                    "The broker's OAuth client ID; enables introspection (RFC 7662) of opaque tokens");

    static final Key<Path> SECRET_FILE =
            KEYS.optional(
                    PREFIX + "clientSecretFile",
                    Types.PATH,
                    "client-secret",
                    "File containing the broker's OAuth client secret");

    static final Key<URI> URL =
            KEYS.optional(
                    PREFIX + "url",
                    ServiceUrl.TYPE,
                    "https://login.example.org/introspect",
                    "Introspection endpoint; discovered from auth.jwt.issuer unless auth.jwt.keys is set");

    static final Key<Boolean> JWTS =
            KEYS.optional(
                    PREFIX + "jwts",
                    Types.BOOLEAN,
                    "true",
                    "Also introspect signed JWTs, to reject revoked ones and to complete lightweight ones; off unless set");

    static final Key<Integer> CALLS_MAX =
            KEYS.of(
                    PREFIX + "maxCalls",
                    Types.integer(1, 10_000),
                    "64",
                    "Maximum concurrent introspection requests; further clients wait");

    static final Key<Long> CACHE =
            KEYS.of(
                    PREFIX + "cache",
                    Units.orWord("off", 0, Units.millis("1s", "1d")),
                    "1m",
                    "How long a response is cached, and so how long a revoked token can still log in; off disables the cache");

    static final Key<Long> OUTAGE_CACHE =
            KEYS.of(
                    PREFIX + "outageCache",
                    Units.orWord("off", 0, Units.millis("1s", "1d")),
                    "1d",
                    "While the provider is down, how old a cached response for a client's unexpired token may be; off uses only cache");

    static final Key<Integer> CACHE_ENTRIES =
            KEYS.of(
                    PREFIX + "maxCacheEntries",
                    Types.integer(1, 10_000_000),
                    "10000",
                    "Maximum number of cached tokens");

    /** Empty without a client ID. {@code issuer} is present if discovery is in use. */
    static Optional<IntrospectionConfig> from(
            Values values, Optional<URI> issuer, Problems problems) {
        Optional<Path> secret = values.file(SECRET_FILE, problems);
        values.require(CLIENT_ID, SECRET_FILE, problems);
        values.require(SECRET_FILE, CLIENT_ID, problems);
        values.require(URL, CLIENT_ID, problems);
        values.require(JWTS, CLIENT_ID, problems);
        if (issuer.isEmpty()) {
            values.require(CLIENT_ID, URL, problems);
        }
        Optional<URI> url = values.find(URL).or(() -> issuer);
        if (url.isEmpty() || secret.isEmpty()) {
            return Optional.empty();
        }
        return values.find(CLIENT_ID)
                .map(
                        id ->
                                of(
                                        JwtKeys.service(
                                                url.get(),
                                                values.find(JwtKeys.KEYS_CA),
                                                values.find(JwtKeys.PROXY)),
                                        values.find(URL).isEmpty(),
                                        id,
                                        secret.get(),
                                        values.get(CACHE) == 0 ? 0 : values.get(OUTAGE_CACHE),
                                        values.find(JWTS),
                                        values));
    }

    static IntrospectionConfig of(
            RemoteConfig service,
            boolean discovered,
            String clientId,
            Path secret,
            long outageCacheMillis,
            Optional<Boolean> jwts,
            Values values) {
        return new IntrospectionConfig(
                service,
                discovered,
                clientId,
                secret,
                values.get(CALLS_MAX),
                values.get(CACHE),
                outageCacheMillis,
                values.get(CACHE_ENTRIES),
                jwts);
    }
}
