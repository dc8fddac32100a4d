package io.carillon.config.auth;

import io.carillon.config.auth.JwtConfig.PublicKeys;
import io.carillon.config.schema.InvalidValue;
import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Problems;
import io.carillon.config.schema.ProxyUrl;
import io.carillon.config.schema.ServiceUrl;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Units;
import io.carillon.config.schema.ValueType;
import io.carillon.config.schema.Values;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The keys {@code auth.jwt.*}, and their validation. */
public final class JwtKeys {
    public static final String SECTION = "auth.jwt";
    private static final String PREFIX = SECTION + ".";
    private static final long FETCH_TIMEOUT_MILLIS = 5_000;
    static final List<String> PUBLIC_KEY_ALGORITHMS =
            List.of(
                    "RS256 RS384 RS512 PS256 PS384 PS512 ES256 ES384 ES512 EdDSA Ed25519 Ed448"
                            .split(" "));
    static final ValueType<String> CLAIM =
            Types.text(Pattern.compile("[^\\s,]{1,200}"), "the name of a claim");

    private static final ValueType<String> PLACE =
            new ValueType<>() {
                @Override
                public String parse(String text) throws InvalidValue {
                    return isUrl(text)
                            ? ServiceUrl.TYPE.canonical(text)
                            : Types.PATH.canonical(text);
                }

                @Override
                public String format(String value) {
                    return value;
                }

                @Override
                public List<String> takes() {
                    return Stream.of(ServiceUrl.TYPE, Types.PATH)
                            .flatMap(each -> each.takes().stream())
                            .toList();
                }
            };

    private static final ValueType<String> ALGORITHM =
            new ValueType<>() {
                private final List<String> edwards = List.of("EdDSA", "Ed25519", "Ed448");
                private final ValueType<String> others =
                        Types.text(
                                Pattern.compile("(ES|HS|PS|RS)(256|384|512)"),
                                "a signature algorithm: ES, RS, PS or HS with 256, 384 or 512, or EdDSA");

                @Override
                public String parse(String text) throws InvalidValue {
                    return edwards.contains(text) ? text : others.parse(text);
                }

                @Override
                public String format(String value) {
                    return value;
                }

                @Override
                public List<String> takes() {
                    return Stream.concat(others.takes().stream(), edwards.stream()).toList();
                }
            };

    public static final KeyGroup KEYS = new KeyGroup();

    public static final Key<String> PUBLIC_KEYS =
            KEYS.optional(
                    PREFIX + "keys",
                    PLACE,
                    "https://login.example.org/keys",
                    "The token issuer's public keys: a JWKS URL, a JWKS file or a PEM file");

    static final Key<Path> KEYS_CA =
            KEYS.optional(
                    PREFIX + "keysCa",
                    Types.PATH,
                    "issuer-ca.pem",
                    "CA certificates (PEM) for the identity provider; defaults to the Java trust store");

    static final Key<Path> KEYS_TOKEN =
            KEYS.optional(
                    PREFIX + "keysTokenFile",
                    Types.PATH,
                    "issuer-token",
                    "File containing a bearer token for discovery and the JWKS URL, as Kubernetes requires");

    static final Key<URI> PROXY =
            KEYS.optional(
                    PREFIX + "proxy",
                    ProxyUrl.TYPE,
                    "http://proxy.example.org:3128",
                    "Forward proxy for all requests to the identity provider");

    static final Key<Long> KEYS_REFRESH =
            KEYS.of(
                    PREFIX + "keysRefresh",
                    Units.millis("10s", "1d"),
                    "10m",
                    "JWKS refresh interval; an unknown key triggers an immediate refresh");

    public static final Key<Boolean> READY_WITHOUT_KEYS =
            KEYS.of(
                    PREFIX + "readyWithoutKeys",
                    Types.BOOLEAN,
                    "false",
                    "Report ready even before the issuer's keys are loaded or introspection responds, while tokens are rejected");

    static final Key<Boolean> DISCONNECT_ON_KEY_WITHDRAWAL =
            KEYS.of(
                    PREFIX + "disconnectOnKeyWithdrawal",
                    Types.BOOLEAN,
                    "false",
                    "Disconnect clients whose token was signed by a key that the issuer no longer publishes");

    public static final Key<Path> SECRET_FILE =
            KEYS.optional(
                    PREFIX + "secretFile",
                    Types.PATH,
                    "issuer-secret",
                    "File containing the secret for HS256, HS384 and HS512; a trailing newline is ignored");

    static final Key<List<String>> ALGORITHMS =
            KEYS.optional(
                    PREFIX + "algorithms",
                    Types.list(ALGORITHM),
                    "ES256, RS256, HS256",
                    "Accepted signature algorithms; with discovery, defaults to all but HS");

    public static final Key<String> ISSUER =
            KEYS.optional(
                    PREFIX + "issuer",
                    Types.text(Pattern.compile("\\S{1,1000}"), "an issuer, without spaces"),
                    "https://login.example.org",
                    "Required issuer (iss claim); without auth.jwt.keys, the URL for OpenID Connect discovery");

    public static final Key<List<String>> AUDIENCE =
            KEYS.optional(
                    PREFIX + "audience",
                    Types.list(
                            Types.text(
                                    Pattern.compile("\\S{1,1000}"), "an audience, without spaces")),
                    "mqtt",
                    "Accepted audiences (aud claim); a token must match at least one");

    private static final TokenRequirements.Keys REQUIREMENTS =
            new TokenRequirements.Keys(KEYS, PREFIX);

    static final Key<Long> CLOCK_SKEW =
            KEYS.of(
                    PREFIX + "clockSkew",
                    Units.millis("0", "5m"),
                    "30s",
                    "Tolerated clock skew between the issuer and this node");

    static final Key<String> USER_CLAIM =
            KEYS.of(PREFIX + "userClaim", CLAIM, "sub", "Claim that contains the user name");

    static final Key<String> USER_PREFIX =
            KEYS.optional(
                    PREFIX + "userPrefix",
                    Types.text(
                            Pattern.compile("[\\w.:@-]{1,64}"),
                            "1 to 64 letters, digits or . : @ _ -"),
                    "partner-",
                    "Prepended to each user name, to keep this issuer's users apart from others");

    static final Key<String> CLIENT_ID_CLAIM =
            KEYS.optional(
                    PREFIX + "clientIdClaim",
                    CLAIM,
                    "client_id",
                    "Claim that restricts the token to one client ID");

    static final Key<String> GROUPS_CLAIM =
            KEYS.optional(
                    PREFIX + "groupsClaim",
                    CLAIM,
                    "realm_access.roles",
                    "Claim that contains the user's groups; use dots for nested claims");

    static final Key<NameSeparator> GROUPS_SEPARATOR =
            NameSeparator.key(KEYS, PREFIX + "groupsSeparator");

    static final Key<JwtConfig.AbsentGroups> ABSENT_GROUPS =
            KEYS.adaptive(
                    KEYS.of(
                            PREFIX + "absentGroups",
                            Types.choice(JwtConfig.AbsentGroups.class),
                            "unknown",
                            "The groups of a token without groupsClaim: unknown (every group's deny rules apply) or none. auto is unknown, with a warning"));

    static final Key<String> PUBLISH_CLAIM =
            KEYS.optional(
                    PREFIX + "publishClaim",
                    CLAIM,
                    "mqtt.publish",
                    "Claim that lists the topics a client may publish to; a token without it cannot publish");

    static final Key<String> SUBSCRIBE_CLAIM =
            KEYS.optional(
                    PREFIX + "subscribeClaim",
                    CLAIM,
                    "mqtt.subscribe",
                    "Claim that lists the topics a client may subscribe to; a token without it cannot subscribe");
    static final Key<Map<String, String>> ATTRIBUTES =
            KEYS.optional(
                    PREFIX + "attributes",
                    AttributeMapping.to(CLAIM),
                    "tenant=org.id",
                    "Client attributes by name, each from a claim");

    private JwtKeys() {}

    /** Empty if nothing can verify tokens. */
    static Optional<JwtConfig> from(String section, Values values, Problems problems) {
        values.require(REQUIREMENTS.aliases, ISSUER, problems);
        Optional<URI> issuer = discoveryUrl(values);
        Optional<IntrospectionConfig> introspection =
                IntrospectionConfig.from(values, issuer, problems);
        boolean hasKeys =
                issuer.isPresent()
                        || values.isGiven(PUBLIC_KEYS.path())
                        || values.isGiven(SECRET_FILE.path());
        if (!hasKeys && introspection.isEmpty()) {
            refuseWithoutKeys(values, problems);
            return Optional.empty();
        }
        List<String> algorithms =
                values.find(ALGORITHMS)
                        .orElse(issuer.isPresent() ? PUBLIC_KEY_ALGORITHMS : List.of());
        checkFiles(values, problems);
        if (hasKeys || !algorithms.isEmpty()) {
            checkAlgorithms(algorithms, issuer.isPresent(), values, problems);
        }
        return Optional.of(
                new JwtConfig(
                        values.find(PUBLIC_KEYS)
                                .map(place -> publicKeys(place, values))
                                .or(() -> issuer.map(url -> keysAt(url, true, values))),
                        values.find(SECRET_FILE),
                        algorithms,
                        values.find(ISSUER),
                        values.find(AUDIENCE).orElse(List.of()),
                        TimeUnit.MILLISECONDS.toSeconds(values.get(CLOCK_SKEW)),
                        new JwtConfig.Claims(
                                values.get(USER_CLAIM),
                                values.find(CLIENT_ID_CLAIM),
                                values.find(GROUPS_CLAIM),
                                values.find(GROUPS_SEPARATOR),
                                values.get(ABSENT_GROUPS),
                                values.isGiven(ABSENT_GROUPS.path()),
                                values.find(PUBLISH_CLAIM),
                                values.find(SUBSCRIBE_CLAIM),
                                values.find(ATTRIBUTES).orElse(Map.of())),
                        REQUIREMENTS.read(section + ".", values),
                        values.get(DISCONNECT_ON_KEY_WITHDRAWAL),
                        introspection,
                        values.find(USER_PREFIX).orElse(""),
                        values.get(READY_WITHOUT_KEYS)));
    }

    private static PublicKeys publicKeys(String place, Values values) {
        return isUrl(place)
                ? keysAt(URI.create(place), false, values)
                : new PublicKeys.File(Path.of(place));
    }

    private static PublicKeys keysAt(URI url, boolean discovered, Values values) {
        return new PublicKeys.Url(
                service(url, values.find(KEYS_CA), values.find(PROXY)),
                values.get(KEYS_REFRESH),
                discovered,
                values.find(KEYS_TOKEN));
    }

    static RemoteConfig service(URI url, Optional<Path> ca, Optional<URI> proxy) {
        return new RemoteConfig(url, ca, FETCH_TIMEOUT_MILLIS, ServiceUrl.TYPE, proxy);
    }

    /** The issuer, if it is a URL and public keys are needed but not configured. */
    private static Optional<URI> discoveryUrl(Values values) {
        boolean needsPublicKeys =
                values.find(ALGORITHMS)
                        .map(all -> all.stream().anyMatch(PUBLIC_KEY_ALGORITHMS::contains))
                        .orElse(!values.isGiven(SECRET_FILE.path()));
        if (!needsPublicKeys || values.isGiven(PUBLIC_KEYS.path())) {
            return Optional.empty();
        }
        try {
            return Optional.of(ServiceUrl.TYPE.parse(values.find(ISSUER).orElse("")));
        } catch (InvalidValue _) {
            return Optional.empty();
        }
    }

    private static boolean isUrl(String place) {
        return place.contains("://");
    }

    /**
     * Rejects JWT settings without keys, because the operator would assume that tokens are
     * verified.
     */
    private static void refuseWithoutKeys(Values values, Problems problems) {
        for (Key<?> key : KEYS.all()) {
            if (key.standard() == null && values.isGiven(key.path())) {
                problems.add(
                        values.origin(key.path()),
                        key.path()
                                + " needs keys that verify tokens: set "
                                + PUBLIC_KEYS.path()
                                + " or "
                                + SECRET_FILE.path()
                                + ", or set auth.jwt.issuer to an https:// URL for discovery");
                return;
            }
        }
    }

    private static void checkFiles(Values values, Problems problems) {
        Optional<Path> keysFile = values.find(PUBLIC_KEYS).filter(at -> !isUrl(at)).map(Path::of);
        keysFile.ifPresent(file -> values.requireReadable(PUBLIC_KEYS.path(), file, problems));
        for (Key<Path> key : List.of(KEYS_CA, KEYS_TOKEN, SECRET_FILE)) {
            values.file(key, problems);
        }
    }

    private static void checkAlgorithms(
            List<String> algorithms, boolean discovered, Values values, Problems problems) {
        if (algorithms.isEmpty()) {
            problems.add("auth.jwt needs " + ALGORITHMS.path() + ": " + ALGORITHMS.comment());
            return;
        }
        long hmac = algorithms.stream().filter(each -> each.startsWith("HS")).count();
        together(SECRET_FILE, hmac > 0, "HS256", values, problems);
        if (!discovered) {
            together(PUBLIC_KEYS, hmac < algorithms.size(), "ES256", values, problems);
        }
    }

    /** A key requires a matching algorithm, and vice versa. */
    private static void together(
            Key<?> key, boolean algorithm, String such, Values values, Problems problems) {
        if (values.isGiven(key.path()) != algorithm) {
            problems.add(
                    key.path()
                            + " and an algorithm such as "
                            + such
                            + " in "
                            + ALGORITHMS.path()
                            + " must be set together");
        }
    }
}
