package io.carillon.config.sink;

import io.carillon.config.schema.InvalidValue;
import io.carillon.config.schema.Nearest;
import io.carillon.config.schema.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A value of a message that a template names.
 *
 * @param path the level of {@link Kind#LEVEL}, the name of {@link Kind#PROPERTY}, the members and
 *     indexes of {@link Kind#JSON}; else empty
 * @param epoch the unit of an epoch time that is converted to ISO 8601; null for no conversion.
 *     {@link Kind#TIME} is converted the other way
 * @param expression the source of {@link Kind#EXPRESSION}. Another kind has one if its text reads
 *     both ways, like {@code payload.a - 1}. Only a rule computes that, and only if there is no
 *     member of that very name
 */
public record Field(
        Kind kind, List<String> path, @Nullable TimeUnit epoch, @Nullable String expression) {
    private static final Pattern LEVEL = Pattern.compile("topic\\[(\\d{1,4})]");
    private static final Pattern LEVELS = Pattern.compile("topic\\[(\\d{1,4}):]");
    private static final String QUOTED = "\\[(\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)*+')]";
    private static final Pattern STEP =
            Pattern.compile("\\.([^.\\[\\]]++)|\\[(\\d{1,9})]|" + QUOTED);
    private static final Pattern JSON = Pattern.compile("payload(?:" + STEP + ")++");
    private static final Pattern UP_TO_BRACE = Pattern.compile("(?:" + QUOTED + "|[^}])*+}");
    private static final Pattern EPOCH = Pattern.compile("(.+?) *\\| *epoch(Seconds|Millis)");
    private static final String PROPERTY = "property.";

    /**
     * Matches operators that are rare in a JSON member's name, unlike the punctuation of temp-c or
     * km/h.
     */
    private static final Pattern OPERATOR =
            Pattern.compile(
                    "\\s([-+*/%<>?]|[=!<>]=|&&|\\|\\||in)\\s|[=!<>]=|&&|\\|\\|"
                            + "|[*+/%<>] *+(\\d|payload|item|values)|-(payload|item|values)[.\\[]"
                            + "|\\.\\w++\\(");

    /** A misspelled field or conversion, rather than an expression. */
    private static final Pattern MISSPELLED =
            Pattern.compile(
                    "(?!(item|index|values|attributes|levels|payloadText|payloadBytes|contentType"
                            + "|responseTopic|correlationData|true|false|null)\\b)"
                            + "([a-zA-Z_]\\w*+\\.?)?|[\\w.]++ *+\\| *+\\w*+|\\w++\\.\\.[\\w.]*+");

    private static final Map<String, Kind> PLAIN =
            Map.ofEntries(
                    Map.entry("id", Kind.ID),
                    Map.entry("time", Kind.TIME),
                    Map.entry("topic", Kind.TOPIC),
                    Map.entry("client", Kind.CLIENT),
                    Map.entry("user", Kind.USER),
                    Map.entry("qos", Kind.QOS),
                    Map.entry("retain", Kind.RETAIN),
                    Map.entry("payload", Kind.PAYLOAD),
                    Map.entry("payloadBase64", Kind.BASE64),
                    Map.entry("payloadJson", Kind.JSON),
                    Map.entry("properties", Kind.PROPERTIES));

    public enum Kind {
        ID,
        TIME,
        TOPIC,
        LEVEL,
        /** The topic's levels, from a given one to the last. */
        LEVELS,
        CLIENT,
        USER,
        QOS,
        RETAIN,
        PAYLOAD,
        BASE64,
        JSON,
        PROPERTY,
        PROPERTIES,
        EXPRESSION
    }

    private Field(Kind kind, List<String> path, @Nullable TimeUnit epoch) {
        this(kind, path, epoch, null);
    }

    /** Whether its value is a JSON value of any type, rather than text. */
    public boolean isTyped() {
        return kind == Kind.JSON || expression != null;
    }

    /** Returns true if the field is converted from a time, but can never be one. */
    public boolean isNeverATime() {
        return epoch != null && (kind == Kind.ID || kind == Kind.RETAIN || kind == Kind.PROPERTIES);
    }

    /** The index of the brace that closes the field at {@code start}, or -1. */
    static int end(String source, int start) {
        Matcher field = UP_TO_BRACE.matcher(source).region(start, source.length());
        int first = field.lookingAt() ? field.end() - 1 : -1;
        if (first < 0) {
            return first;
        }
        // A member's name may have a brace or a quote that nothing closes.
        String name = source.substring(start, first);
        Field named = named(withoutConversion(name), null);
        int balanced =
                named != null && named.expression() == null ? -1 : balancedEnd(source, start);
        return balanced < 0 ? first : balanced;
    }

    /** Finds the closing brace, skipping the nested objects and quoted text of an expression. */
    private static int balancedEnd(String source, int start) {
        int depth = 0;
        char quote = 0;
        for (int i = start; i < source.length(); i++) {
            char c = source.charAt(i);
            if (quote != 0) {
                i += c == '\\' ? 1 : 0;
                quote = c == quote ? 0 : quote;
            } else if (c == '"' || c == '\'') {
                quote = c;
            } else if (c == '{') {
                depth++;
            } else if (c == '}' && depth-- == 0) {
                return i;
            }
        }
        return -1;
    }

    private static String withoutConversion(String text) {
        Matcher epoch = EPOCH.matcher(text);
        return epoch.matches() ? epoch.group(1) : text;
    }

    /** Parses the text between the braces. */
    static Field parse(String text) throws InvalidValue {
        Matcher epoch = EPOCH.matcher(text);
        if (!epoch.matches()) {
            return parse(text, null);
        }
        return parse(
                epoch.group(1),
                epoch.group(2).equals("Seconds") ? TimeUnit.SECONDS : TimeUnit.MILLISECONDS);
    }

    private static @Nullable Field named(String name, @Nullable TimeUnit epoch) {
        Kind plain = PLAIN.get(name);
        Matcher level = LEVEL.matcher(name);
        Matcher levels = LEVELS.matcher(name);
        String expression = OPERATOR.matcher(name.replaceAll(QUOTED, "[0]")).find() ? name : null;
        if (plain != null) {
            return new Field(plain, List.of(), epoch);
        } else if (level.matches()) {
            return new Field(Kind.LEVEL, List.of(level.group(1)), epoch);
        } else if (levels.matches()) {
            return new Field(Kind.LEVELS, List.of(levels.group(1)), epoch);
        } else if (JSON.matcher(name).matches()) {
            return new Field(Kind.JSON, steps(name), epoch, expression);
        } else if (name.startsWith(PROPERTY) && name.length() > PROPERTY.length()) {
            return new Field(
                    Kind.PROPERTY, List.of(name.substring(PROPERTY.length())), epoch, expression);
        }
        return null;
    }

    private static Field parse(String name, @Nullable TimeUnit epoch) throws InvalidValue {
        Field named = named(name, epoch);
        if (named != null) {
            return named;
        }
        if (!MISSPELLED.matcher(name).matches()) {
            return new Field(Kind.EXPRESSION, List.of(), epoch, name);
        }
        throw new InvalidValue(
                Types.quote("${" + name + "}")
                        + " is not a message field; "
                        + Nearest.of(name, PLAIN.keySet())
                                .map(near -> "did you mean " + near + "? Or ")
                                .orElse("")
                        + "use "
                        + String.join(", ", new TreeSet<>(PLAIN.keySet()))
                        + ", topic[N], payload.MEMBER, payload[\"MEMBER\"], property.NAME or an expression"
                        + (name.contains("|")
                                ? "; the conversions are |epochSeconds and |epochMillis"
                                : ""));
    }

    private static List<String> steps(String name) {
        List<String> steps = new ArrayList<>();
        Matcher step = STEP.matcher(name);
        while (step.find()) {
            String quoted = step.group(3);
            steps.add(
                    quoted == null
                            ? Objects.requireNonNullElse(step.group(1), step.group(2))
                            : quoted.substring(1, quoted.length() - 1).replaceAll("\\\\(.)", "$1"));
        }
        return List.copyOf(steps);
    }
}
