package io.carillon.config.auth;

import io.carillon.config.auth.ClientTemplate.Purpose;
import io.carillon.config.auth.TemplateType.Place;
import io.carillon.config.remote.TargetUrl;
import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Masking;
import io.carillon.config.schema.Types;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The operator's queries for users and rules in PostgreSQL. */
public record PostgresSourceConfig(
        URI url,
        Optional<String> password,
        Optional<Path> secretFile,
        int poolSize,
        Optional<ClientTemplate> login,
        Optional<ClientTemplate> superuser,
        Optional<ClientTemplate> acl,
        HashLayout hash)
        implements SourceConfig.Backend {
    private static final String PREFIX = "authSources.*.postgres.";
    private static final String EXAMPLE = "postgresql://carillon@localhost:5432/iot";

    static final KeyGroup KEYS = new KeyGroup();
    private static final Key<URI> URL =
            KEYS.optional(
                    PREFIX + "url",
                    new TargetUrl(List.of("postgresql", "postgres"), EXAMPLE),
                    EXAMPLE,
                    "Database URL; PostgreSQL JDBC driver options may follow a ?");
    private static final Key<String> PASSWORD =
            KEYS.add(
                    new Key<>(
                            PREFIX + "password",
                            Types.text(
                                    Pattern.compile("(?s).+"),
                                    "a password of at least one character"),
                            null,
                            "secret",
                            Key.Kind.SECRET,
                            "Database password; prefer an environment variable or passwordFile"));
    private static final Key<Path> PASSWORD_FILE =
            KEYS.optional(
                    PREFIX + "passwordFile",
                    Types.PATH,
                    "database-password",
                    "File containing the database password, read on every connect; overrides password");
    private static final Key<Integer> POOL_SIZE =
            KEYS.of(
                    PREFIX + "poolSize",
                    Types.integer(1, 1_000),
                    "8",
                    "Maximum database connections of each node");
    static final Key<ClientTemplate> LOGIN =
            KEYS.optional(
                    PREFIX + "loginQuery",
                    new TemplateType(Place.SQL, Purpose.LOGIN),
                    "SELECT password_hash FROM users WHERE name = ${username}",
                    "Query for password_hash, and optionally salt, is_superuser, expire_at and attr_NAME");
    private static final Key<ClientTemplate> SUPERUSER =
            KEYS.optional(
                    PREFIX + "superuserQuery",
                    new TemplateType(Place.SQL, Purpose.LOGIN),
                    "SELECT count(*) FROM admins WHERE name = ${username}",
                    "Query that returns true or a positive number for a client that may use all topics");
    private static final Key<ClientTemplate> ACL =
            KEYS.optional(
                    PREFIX + "aclQuery",
                    new TemplateType(Place.SQL, Purpose.TOPIC),
                    "SELECT * FROM acl WHERE name = ${username} ORDER BY id",
                    "Query for rules: permission, action, topic, and optionally qos and retain; or one column of allowed filters");
    private static final Key<HashLayout.Algorithm> HASH =
            KEYS.of(
                    PREFIX + "hash",
                    Types.choice(HashLayout.Algorithm.class),
                    "auto",
                    "Password hash: auto (one that names its algorithm, such as bcrypt), plain, md5, sha1, sha256, sha512, pbkdf2-sha1, pbkdf2-sha256 or pbkdf2-sha512");
    private static final Key<HashLayout.SaltPosition> SALT_POSITION =
            KEYS.of(
                    PREFIX + "saltPosition",
                    Types.choice(HashLayout.SaltPosition.class),
                    "prefix",
                    "Where the salt column joins the password: prefix, suffix or none");
    private static final Key<Integer> ITERATIONS =
            KEYS.of(
                    PREFIX + "iterations",
                    Types.integer(1, 2_000_000),
                    "4096",
                    "Iterations of the pbkdf2 hashes");
    private static final Key<Boolean> BASE64_SALT =
            KEYS.of(
                    PREFIX + "base64Salt",
                    Types.BOOLEAN,
                    "true",
                    "Whether the salt within mosquitto-go-auth's PBKDF2 hashes is in Base64");

    static Optional<SourceConfig.Backend> from(SourceValues source) {
        source.require(SUPERUSER, LOGIN);
        return source.find(URL)
                .map(
                        url ->
                                new PostgresSourceConfig(
                                        url,
                                        source.find(PASSWORD),
                                        source.file(PASSWORD_FILE),
                                        source.get(POOL_SIZE),
                                        source.find(LOGIN),
                                        source.find(SUPERUSER),
                                        source.find(ACL),
                                        new HashLayout(
                                                source.get(HASH),
                                                source.get(SALT_POSITION),
                                                source.get(ITERATIONS),
                                                source.get(BASE64_SALT))));
    }

    @Override
    public Optional<List<String>> loginFields() {
        return login.map(ClientTemplate::fields);
    }

    @Override
    public List<String> superuserFields() {
        return superuser.map(ClientTemplate::fields).orElse(List.of());
    }

    @Override
    public Optional<List<String>> aclFields() {
        return acl.map(ClientTemplate::fields);
    }

    @Override
    public String toString() {
        return Masking.url(url.toString());
    }
}
