package io.carillon.config.auth;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.ValueType;
import io.carillon.config.schema.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a verified token must state to be accepted.
 *
 * @param prefix of the configuration keys, for messages
 * @param claims the accepted values by claim; none if the claim only has to be present
 * @param ignoredClaims are read as absent
 * @param issuerAliases further accepted values of iss
 */
public record TokenRequirements(
        String prefix,
        Map<String, List<String>> claims,
        List<String> scopes,
        List<String> types,
        List<String> ignoredClaims,
        List<String> issuerAliases) {
    /** The same keys exist for clients and for administrators. */
    static final class Keys {
        final Key<List<String>> aliases;
        private final Key<List<String>> claims;
        private final Key<List<String>> scopes;
        private final Key<List<String>> types;
        private final Key<List<String>> ignored;

        Keys(KeyGroup keys, String prefix) {

            ValueType<List<String>> names =
                    Types.list(
                            Types.text(
                                    Pattern.compile("[^\\s,]{1,200}"), "a name, without spaces"));
            aliases =
                    keys.optional(
                            prefix + "issuerAliases",
                            names,
                            "https://login.example.org/v1",
                            "Further accepted values of the iss claim, for tokens that are signed with the same keys");
            claims =
                    keys.optional(
                            prefix + "requiredClaims",
                            Types.list(
                                    Types.text(
                                            Pattern.compile(
                                                    "[^\\s,=]{1,200}(=(\\*?[^*]+|[^*]*\\*))?"),
                                            "CLAIM or CLAIM=VALUE, with at most one * at the start or end of the value")),
                            "hd=example.org",
                            "Claims that a token must have, as CLAIM or CLAIM=VALUE; a value may start or end with *, and a repeated claim lists alternatives");
            scopes =
                    keys.optional(
                            prefix + "requiredScopes",
                            names,
                            "carillon",
                            "Scopes that an access token must all have (scope or scp claim)");
            types =
                    keys.optional(
                            prefix + "tokenTypes",
                            names,
                            "at+jwt",
                            "Accepted token types; an access token must state one in typ, token_use or token_type");
            ignored =
                    keys.optional(
                            prefix + "ignoredClaims",
                            names,
                            "cnf",
                            "Top-level claims to treat as absent, so that their restrictions are not enforced");
        }

        TokenRequirements read(String prefix, Values values) {
            Map<String, List<String>> accepted = new TreeMap<>();
            for (String entry : values.find(claims).orElse(List.of())) {
                String[] parts = entry.split("=", 2);
                List<String> alternatives =
                        accepted.computeIfAbsent(parts[0], _ -> new ArrayList<>());
                if (parts.length == 2) {
                    alternatives.add(parts[1]);
                }
            }
            return new TokenRequirements(
                    prefix,
                    accepted,
                    values.find(scopes).orElse(List.of()),
                    values.find(types).orElse(List.of()),
                    values.find(ignored).orElse(List.of()),
                    values.find(aliases).orElse(List.of()));
        }
    }
}
