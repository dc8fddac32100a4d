package io.carillon.config.auth;

import io.carillon.config.remote.RemoteTlsConfig;
import io.carillon.config.remote.RemoteTlsKeys;
import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.KeyTable;
import io.carillon.config.schema.Problems;
import io.carillon.config.schema.Section;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Units;
import io.carillon.config.schema.ValueType;
import io.carillon.config.schema.Values;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys {@code authSources.NAME.*} that all sources have, and the order of the sources. */
public final class SourceKeys {
    static final String NAME = "authSources";

    /** The entry of {@code acl.order} for the ACL file. */
    public static final String FILE = "file";

    private static final List<String> METHODS =
            List.of("jwt", "password", "webhook", "introspection");
    private static final ValueType<List<String>> NAMES =
            Types.list(Types.text(KeyTable.NAME, "the name of a source"));
    private static final ValueType<Long> CACHE_TIME =
            Units.orWord("off", 0, Units.millis("1s", "1d"));

    public static final KeyGroup AUTH_KEYS = new KeyGroup();
    public static final Key<List<String>> LOGIN_ORDER =
            AUTH_KEYS.optional(
                    "auth.order",
                    NAMES,
                    "password, jwt",
                    "Login methods to try first. The others follow in the default order: jwt, password, webhook, the authSources by name, introspection");

    public static final KeyGroup ACL_KEYS = new KeyGroup();
    public static final Key<List<String>> ACL_ORDER =
            ACL_KEYS.optional(
                    "acl.order",
                    NAMES,
                    FILE,
                    "The authSources to ask first about a topic; the others follow by name. If file is listed, the ACL file's rules apply at that position; otherwise its deny rules override all sources");

    private static final KeyGroup KEYS = new KeyGroup();
    private static final Key<Boolean> GRANT_TOPICS =
            KEYS.of(
                    "authSources.*.grantTopics",
                    Types.BOOLEAN,
                    "false",
                    "Let the source allow topics that no local rule allows; stored deny rules always apply");
    private static final Key<Boolean> OWN_CLIENTS_ONLY =
            KEYS.of(
                    "authSources.*.ownClientsOnly",
                    Types.BOOLEAN,
                    "false",
                    "Authorize only the clients that this source has authenticated");
    private static final Key<Boolean> NEXT_ON_DENY =
            KEYS.of(
                    "authSources.*.nextOnDeny",
                    Types.BOOLEAN,
                    "false",
                    "Treat a denial as no opinion, so that the next source decides");
    private static final Key<Long> TIMEOUT =
            KEYS.of(
                    "authSources.*.timeout",
                    Units.millis("250ms", "1m"),
                    "3s",
                    "Timeout of a request or query");
    private static final Key<Integer> CALLS_MAX =
            KEYS.of(
                    "authSources.*.maxCalls",
                    Types.integer(1, 10_000),
                    "256",
                    "Maximum concurrent requests of a node for logins, and as many for topics; below it, the limit adapts to the source");
    private static final Key<Long> LOGIN_CACHE =
            KEYS.of(
                    "authSources.*.loginCache",
                    CACHE_TIME,
                    "1m",
                    "How long an accepted login is cached, or off");
    private static final Key<Long> ACL_CACHE =
            KEYS.of(
                    "authSources.*.aclCache",
                    CACHE_TIME,
                    "1m",
                    "How long a permission lasts, or off. Subscriptions, wills and superusers are rechecked at this interval; with off, every minute");
    private static final Key<Integer> CACHE_ENTRIES =
            KEYS.of(
                    "authSources.*.maxCacheEntries",
                    Units.asInt(Units.orWord("auto", 0, Units.count(1, 10_000_000))),
                    "auto",
                    "Maximum entries in each of the two caches; each rule counts as one. With auto, the sources share one entry per 2 KiB of heap, and each has at least 50,000");
    private static final Key<Long> LOGIN_RECHECK = loginRecheck(KEYS, "authSources.*");
    static final String REUSABLE_PASSWORDS_TEXT =
            "A rejected recheck always disconnects the client. Set false if clients have one-time passwords";
    private static final Key<Boolean> REUSABLE_PASSWORDS =
            KEYS.of(
                    "authSources.*.reusablePasswords",
                    Types.BOOLEAN,
                    "true",
                    REUSABLE_PASSWORDS_TEXT);
    private static final Key<Boolean> SUPERUSERS_OF_ALL_LOGINS =
            KEYS.of(
                    "authSources.*.superusersOfAllLogins",
                    Types.BOOLEAN,
                    "false",
                    "Use the superuser request or query also for users that another method has authenticated");
    private static final RemoteTlsKeys TLS = new RemoteTlsKeys(NAME, "source", "the source");

    public static final Section SECTION =
            Section.of(
                    NAME,
                    "Existing services and databases with users and rules, by name. Each has either http or postgres.",
                    KEYS,
                    TLS.group(),
                    HttpSourceConfig.KEYS,
                    PostgresSourceConfig.KEYS);

    private SourceKeys() {}

    static Key<Long> loginRecheck(KeyGroup keys, String section) {
        return keys.of(
                section + ".loginRecheck",
                CACHE_TIME,
                "10m",
                "How often the login of a connected client is repeated, which keeps its password in memory; or off");
    }

    /** Sorted by name, because Helm and the environment keep no order. */
    static List<SourceConfig> from(Values values, Problems problems) {
        List<SourceConfig> sources =
                values.names(NAME).stream()
                        .sorted()
                        .flatMap(name -> one(new SourceValues(name, values, problems)).stream())
                        .toList();
        checkOrder(
                LOGIN_ORDER,
                METHODS,
                sources.stream().filter(SourceConfig::authenticates),
                values,
                problems);
        checkOrder(
                ACL_ORDER,
                List.of(FILE),
                sources.stream().filter(SourceConfig::authorizes),
                values,
                problems);
        return sources;
    }

    private static void checkOrder(
            Key<List<String>> key,
            List<String> builtIn,
            Stream<SourceConfig> sources,
            Values values,
            Problems problems) {
        List<String> known =
                Stream.concat(builtIn.stream(), sources.map(SourceConfig::name)).toList();
        for (String name : values.find(key).orElse(List.of())) {
            if (!known.contains(name)) {
                problems.add(
                        values.origin(key.path()),
                        "%s cannot list %s; use %s"
                                .formatted(key.path(), name, String.join(", ", known)));
            }
        }
    }

    private static Optional<SourceConfig> one(SourceValues source) {
        String path = NAME + "." + source.name();
        Problems problems = source.problems();
        boolean http = HttpSourceConfig.KEYS.all().stream().anyMatch(source::has);
        SourceConfig.Backend backend =
                http
                        ? HttpSourceConfig.from(source)
                        : PostgresSourceConfig.from(source).orElse(null);
        if (backend == null
                || (backend.loginFields().isEmpty() && backend.aclFields().isEmpty())
                || (http && PostgresSourceConfig.KEYS.all().stream().anyMatch(source::has))) {
            problems.add(
                    path
                            + " needs either http.login.url or http.acl.url, or postgres.url with loginQuery or aclQuery");
            return Optional.empty();
        }
        if (METHODS.contains(source.name()) || source.name().equals(FILE)) {
            problems.add(path + " has the name of a built-in source; rename it");
        }
        if (source.get(OWN_CLIENTS_ONLY) && backend.loginFields().isEmpty()) {
            source.refuse(OWN_CLIENTS_ONLY, "needs a login request or query");
        }
        if (source.get(SUPERUSERS_OF_ALL_LOGINS)
                && (backend.aclFields().isEmpty()
                        || !backend.superuserFields().contains("username")
                        || backend.superuserFields().contains("password"))) {
            source.refuse(
                    SUPERUSERS_OF_ALL_LOGINS,
                    "needs a check of topics, and a check of superusers with ${username} and without ${password}");
        }
        boolean https =
                backend instanceof HttpSourceConfig service
                        && service.requests()
                                .anyMatch(each -> each.url().source().startsWith("https:"));
        Optional<RemoteTlsConfig> tls = TLS.from(source.values(), source.name(), https, problems);
        if (http && tls.filter(each -> !https || !each.verifyHost()).isPresent()) {
            problems.add(
                    path + ".tls needs an https:// URL, and verifyHost cannot be false for HTTP");
        }
        return Optional.of(
                new SourceConfig(
                        source.name(),
                        backend,
                        tls,
                        source.get(TIMEOUT),
                        source.get(CALLS_MAX),
                        source.get(LOGIN_CACHE),
                        source.get(ACL_CACHE),
                        source.get(CACHE_ENTRIES),
                        source.get(GRANT_TOPICS),
                        source.get(OWN_CLIENTS_ONLY),
                        source.get(NEXT_ON_DENY),
                        source.get(SUPERUSERS_OF_ALL_LOGINS),
                        new SourceConfig.Recheck(
                                source.get(LOGIN_RECHECK), source.get(REUSABLE_PASSWORDS))));
    }

    public static boolean anyAuthenticates(Values values) {
        return values.names(NAME).stream()
                .anyMatch(
                        name ->
                                values.isGiven(HttpSourceConfig.LOGIN_URL.path(name))
                                        || values.isGiven(PostgresSourceConfig.LOGIN.path(name)));
    }

    /** False for the keys of the other backend. */
    public static boolean applies(Key<?> key, SourceConfig source) {
        return !(source.backend() instanceof HttpSourceConfig
                        ? PostgresSourceConfig.KEYS
                        : HttpSourceConfig.KEYS)
                .contains(key);
    }
}
