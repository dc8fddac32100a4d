package io.carillon.config.sink;

import io.carillon.config.schema.InvalidValue;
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
 */
public record Field(Kind kind, List<String> path, @Nullable TimeUnit epoch) {
    private static final Pattern LEVEL = Pattern.compile("topic\\[(\\d{1,4})]");
    private static final String QUOTED = "\\[(\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)*+')]";
    private static final Pattern STEP =
            Pattern.compile("\\.([^.\\[\\]]++)|\\[(\\d{1,9})]|" + QUOTED);
    private static final Pattern JSON = Pattern.compile("payload(?:" + STEP + ")++");
    private static final Pattern UP_TO_BRACE = Pattern.compile("(?:" + QUOTED + "|[^}])*+}");
    private static final Pattern EPOCH = Pattern.compile("(.+?) *\\| *epoch(Seconds|Millis)");
    private static final String PROPERTY = "property.";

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

    /** Kinds of fields. */
    public enum Kind {
        ID,
        TIME,
        TOPIC,
        LEVEL,
        CLIENT,
        USER,
        QOS,
        RETAIN,
        PAYLOAD,
        BASE64,
        JSON,
        PROPERTY,
        PROPERTIES
    }

    /** Whether its conversion fails for every message. */
    public boolean isNeverATime() {
        return epoch != null && (kind == Kind.ID || kind == Kind.RETAIN || kind == Kind.PROPERTIES);
    }

    /** The index of the brace that closes the field at {@code start}, or -1. */
    static int end(String source, int start) {
        Matcher field = UP_TO_BRACE.matcher(source).region(start, source.length());
        return field.lookingAt() ? field.end() - 1 : -1;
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

    private static Field parse(String name, @Nullable TimeUnit epoch) throws InvalidValue {
        Kind plain = PLAIN.get(name);
        Matcher level = LEVEL.matcher(name);
        if (plain != null) {
            return new Field(plain, List.of(), epoch);
        } else if (level.matches()) {
            return new Field(Kind.LEVEL, List.of(level.group(1)), epoch);
        } else if (JSON.matcher(name).matches()) {
            return new Field(Kind.JSON, steps(name), epoch);
        } else if (name.startsWith(PROPERTY) && name.length() > PROPERTY.length()) {
            return new Field(Kind.PROPERTY, List.of(name.substring(PROPERTY.length())), epoch);
        }
        throw new InvalidValue(
                Types.quote("${" + name + "}")
                        + " is not a message field; use "
                        + String.join(", ", new TreeSet<>(PLAIN.keySet()))
                        + ", topic[N], payload.MEMBER, payload[\"MEMBER\"] or property.NAME"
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
