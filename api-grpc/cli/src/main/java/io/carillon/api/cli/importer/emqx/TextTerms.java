package io.carillon.api.cli.importer.emqx;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Parses the terms in {@code acl.conf}: atoms, strings, numbers, tuples and lists. Each term ends
 * with a period.
 */
final class TextTerms {
    private static final int DEPTH_MAX = 16;

    /** A comment, a string, a quoted atom, a word, or a symbol. */
    private static final Pattern TOKEN =
            Pattern.compile("%[^\\r\\n]*+|\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'|[\\w@]++|<<|>>|\\S");

    private final ArrayDeque<String> tokens = new ArrayDeque<>();

    private TextTerms() {}

    /**
     * Parses all terms of a text.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    static List<Term> parse(String text) {
        TextTerms parser = new TextTerms();
        TOKEN.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(token -> !token.startsWith("%"))
                .forEach(parser.tokens::add);
        List<Term> terms = new ArrayList<>();
        while (!parser.tokens.isEmpty()) {
            terms.add(parser.term(0));
            parser.expect(".");
        }
        return terms;
    }

    private Term term(int depth) {
        String token = Objects.requireNonNullElse(tokens.poll(), "");
        if (depth > DEPTH_MAX) {
            throw new IllegalArgumentException("the rules of acl.conf are nested too deeply");
        }
        if (token.equals("{")) {
            return new Term.Tuple(terms("}", depth));
        }
        if (token.equals("[")) {
            return new Term.Sequence(terms("]", depth));
        }
        if (token.equals("<<")) {
            Term text = term(depth + 1);
            if (accept("/")) {
                expect("utf8");
            }
            expect(">>");
            return text;
        }
        if (token.length() > 1 && (token.startsWith("\"") || token.startsWith("'"))) {
            String text = token.substring(1, token.length() - 1);
            return token.startsWith("'")
                    ? new Term.Atom(text)
                    : new Term.Binary(ByteString.copyFromUtf8(text.replaceAll("\\\\(.)", "$1")));
        }
        if (token.matches("\\d{1,18}")) {
            return new Term.Int(Long.parseLong(token));
        }
        if (token.matches("[a-z][\\w@]*")) {
            return new Term.Atom(token);
        }
        throw new IllegalArgumentException("acl.conf has '" + token + "' in place of a term");
    }

    private List<Term> terms(String end, int depth) {
        List<Term> terms = new ArrayList<>();
        if (!accept(end)) {
            do {
                terms.add(term(depth + 1));
            } while (accept(","));
            expect(end);
        }
        return terms;
    }

    private boolean accept(String token) {
        return token.equals(tokens.peek()) && tokens.poll() != null;
    }

    private void expect(String token) {
        if (!accept(token)) {
            throw new IllegalArgumentException("acl.conf lacks a '" + token + "'");
        }
    }
}
