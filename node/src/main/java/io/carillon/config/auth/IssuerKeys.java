package io.carillon.config.auth;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.Masking;
import io.carillon.config.schema.Problems;
import io.carillon.config.schema.Section;
import io.carillon.config.schema.Setting;
import io.carillon.config.schema.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The keys {@code issuers.NAME.*}: those of {@code auth.jwt}, for each further token issuer. */
public final class IssuerKeys {
    public static final Section SECTION =
            new Section(
                    "issuers",
                    "Further token issuers, each with the keys of auth.jwt. Nothing is inherited.",
                    Stream.of(JwtKeys.KEYS, IntrospectionConfig.KEYS)
                            .flatMap(group -> group.all().stream())
                            .<Key<?>>map(IssuerKeys::named)
                            .toList());

    private IssuerKeys() {}

    private static <T> Key<T> named(Key<T> key) {
        return new Key<>(
                key.path().replace(JwtKeys.SECTION, "issuers.*"),
                key.type(),
                key.standard(),
                key.example().replace("login.example", "partner.example"),
                key.kind(),
                "Like " + key.path(),
                key.defaulting());
    }

    /** All issuers of clients' tokens, {@code auth.jwt} first. */
    static List<JwtConfig> from(Values values, Problems problems) {
        List<JwtConfig> all = new ArrayList<>();
        JwtKeys.from(JwtKeys.SECTION, values, problems).ifPresent(all::add);
        for (String name : new TreeSet<>(values.names(SECTION.name()))) {
            read(SECTION.name() + "." + name, values, problems).ifPresent(all::add);
        }
        requireUnambiguous(all, problems);
        all.forEach(each -> each.whyOpenToStrangers().ifPresent(problems::add));
        return List.copyOf(all);
    }

    private static Optional<JwtConfig> read(String section, Values values, Problems problems) {
        Values own = new Values();
        for (Setting each : values.below(section + ".")) {
            own.put(
                    new Setting(
                            JwtKeys.SECTION + each.path().substring(section.length()),
                            each.text(),
                            each.origin()));
        }
        if (!own.isGiven(JwtKeys.ISSUER.path())) {
            problems.add(section + " needs " + section + ".issuer: the iss claim of its tokens");
            return Optional.empty();
        }
        Problems found = new Problems(problems.checksFiles());
        Optional<JwtConfig> config = JwtKeys.from(section, own, found);
        found.all().forEach(problem -> problems.add(problem.replace(JwtKeys.SECTION, section)));
        return config;
    }

    private static void requireUnambiguous(List<JwtConfig> all, Problems problems) {
        Map<String, String> sections = new HashMap<>();
        for (JwtConfig each : all) {
            for (String issuer : each.issuerNames()) {
                String other = sections.putIfAbsent(issuer, each.section());
                if (other != null) {
                    problems.add(
                            "%s and %s both have the issuer %s; keep one, and list all audiences there"
                                    .formatted(other, each.section(), Masking.url(issuer)));
                }
            }
        }
        List<String> opaque =
                all.stream()
                        .filter(each -> each.introspection().isPresent() && !each.introspectsJwts())
                        .map(JwtConfig::section)
                        .toList();
        if (opaque.size() > 1) {
            problems.add(
                    "an opaque token does not name its issuer, so only one of "
                            + opaque
                            + " can introspect them; in the others, remove introspection or set introspection.jwts to true");
        }
    }
}
