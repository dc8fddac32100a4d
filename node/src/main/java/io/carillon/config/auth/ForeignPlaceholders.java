package io.carillon.config.auth;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the placeholders of other brokers and template engines, which a source would send as plain
 * text.
 */
public final class ForeignPlaceholders {
    private static final String PERCENT = "%[ucatPACdprm](?![\\w%])";
    private static final String NAMES = "(?i:username|password|client_?id|topic|action)";
    private static final String ANY =
            "(" + PERCENT + "|\\{\\{? ?" + NAMES + " ?}}?|\\$" + NAMES + "\\b)";
    static final Pattern IN_REQUEST = Pattern.compile(ANY);

    /** Elsewhere in a query, %u may be part of a returned rule, where it is expanded. */
    private static final Pattern IN_COMPARISON =
            Pattern.compile("(?:=|(?i:\\bin)\\s*\\()\\s*['\"]?" + ANY);

    private ForeignPlaceholders() {}

    public static List<String> warnings(SourceConfig source) {
        Stream<String> found =
                switch (source.backend()) {
                    case HttpSourceConfig http ->
                            find(
                                    IN_REQUEST,
                                    http.requests().flatMap(HttpSourceConfig.Request::templates));
                    case PostgresSourceConfig postgres ->
                            find(
                                    IN_COMPARISON,
                                    Stream.of(
                                                    postgres.login(),
                                                    postgres.superuser(),
                                                    postgres.acl())
                                            .flatMap(Optional::stream));
                    case WebhookConfig _ -> Stream.empty();
                };
        String names = found.distinct().collect(Collectors.joining(", "));
        return names.isEmpty()
                ? List.of()
                : List.of(
                        source.path()
                                + " sends "
                                + names
                                + " as plain text: write placeholders such as ${username}, ${password}, ${clientid} and ${topic}");
    }

    private static Stream<String> find(Pattern pattern, Stream<ClientTemplate> templates) {
        return templates
                .flatMap(each -> each.texts().stream())
                .flatMap(text -> pattern.matcher(text).results())
                .map(match -> match.group(1));
    }
}
