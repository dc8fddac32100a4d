package io.carillon.config.auth;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns the placeholders of a query into bind parameters. */
public final class SqlText {
    private static final String MARK = "\0";

    /** Literals, quoted names and comments; and outside them, parameters and the ? operator. */
    private static final Pattern TOKEN =
            Pattern.compile(
                    "'[^']*+'|\"[^\"]*+\"|--[^\\n]*+|/\\*(?s:.*?)(?:\\*/|\\z)|\\$\\d|[?\\x00]");

    private static final Set<String> PARAMETER = Set.of(MARK, "'" + MARK + "'", '"' + MARK + '"');

    private SqlText() {}

    /** The query for JDBC, with one parameter for each field. */
    public static String prepared(ClientTemplate query) {
        return withParameters(query, _ -> "?");
    }

    /**
     * With one parameter for each distinct field. The driver numbers each ?, and leaves $1 to the
     * server.
     */
    public static String withSharedParameters(ClientTemplate query) {
        List<String> seen = new ArrayList<>();
        return withParameters(
                query,
                field -> {
                    if (seen.contains(field)) {
                        return "\\$" + (seen.indexOf(field) + 1);
                    }
                    seen.add(field);
                    return "?";
                });
    }

    private static String withParameters(ClientTemplate query, UnaryOperator<String> replacement) {
        Iterator<String> fields = query.fields().iterator();
        return TOKEN.matcher(query.render(_ -> MARK))
                .replaceAll(
                        token ->
                                PARAMETER.contains(token.group())
                                        ? replacement.apply(fields.next())
                                        : token.group().equals("?") ? "??" : "$0");
    }

    static @Nullable String problem(ClientTemplate query) {
        if (query.source().isEmpty() || query.source().contains(MARK)) {
            return "expected an SQL query";
        }
        for (MatchResult each : TOKEN.matcher(query.render(_ -> MARK)).results().toList()) {
            String token = each.group();
            if (token.startsWith("$")) {
                return "write a placeholder such as ${username} instead of " + token;
            }
            if (token.contains(MARK) && !PARAMETER.contains(token)) {
                return "a placeholder is a bind parameter and cannot be inside a string or comment; write 'text' || ${username}";
            }
        }
        return null;
    }
}
