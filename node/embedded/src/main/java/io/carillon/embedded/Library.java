package io.carillon.embedded;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An optional library that an application must add for some settings. Without this check, its
 * absence would be a linkage error, perhaps only when a client logs in.
 *
 * @param resource one of its classes
 * @param keys the keys that need it
 */
record Library(String artifact, String resource, Pattern keys) {
    private static final String HTTP_SOURCE = "authSources\\..+\\.http\\.\\w+\\.url";
    private static final String POSTGRES_SOURCE = "authSources\\..+\\.postgres\\.url";
    private static final String STORED_HASHES =
            "auth\\.passwords\\.file|authSources\\..+\\.postgres\\.loginQuery";

    private static final List<Library> ALL =
            List.of(
                    new Library(
                            "org.bouncycastle:bcpkix-jdk18on",
                            "/org/bouncycastle/openssl/PEMParser.class",
                            Pattern.compile(
                                    ".*\\.tls\\.privateKey|(auth\\.jwt|issuers\\.[^.]+)\\.keys|"
                                            + STORED_HASHES)),
                    new Library(
                            "com.ongres.stringprep:saslprep",
                            "/com/ongres/saslprep/SASLprep.class",
                            Pattern.compile("auth\\.passwords\\.file")),
                    new Library(
                            "com.nimbusds:nimbus-jose-jwt",
                            "/com/nimbusds/jwt/SignedJWT.class",
                            Pattern.compile(
                                    "(auth\\.jwt|issuers\\.[^.]+)\\.(keys|secretFile|issuer|introspection\\.clientId)|auth\\.http\\.url|"
                                            + HTTP_SOURCE)),
                    new Library(
                            "com.google.code.gson:gson",
                            "/com/google/gson/Strictness.class",
                            Pattern.compile("authSources\\..+\\.http\\.\\w+\\.(url|body)")),
                    new Library(
                            "org.postgresql:postgresql",
                            "/org/postgresql/Driver.class",
                            Pattern.compile(POSTGRES_SOURCE)),
                    new Library(
                            "com.zaxxer:HikariCP",
                            "/com/zaxxer/hikari/HikariDataSource.class",
                            Pattern.compile(POSTGRES_SOURCE)));

    /** Describes the libraries that the key needs and that are missing, if any. */
    static Optional<String> problem(String key) {
        List<String> missing =
                ALL.stream()
                        .filter(library -> library.keys.matcher(key).matches())
                        .filter(library -> Library.class.getResource(library.resource) == null)
                        .map(Library::artifact)
                        .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        key + " needs " + String.join(" and ", missing) + " on the class path");
    }
}
