package io.carillon.config.sink;

import io.carillon.config.schema.InvalidValue;
import io.carillon.config.schema.Types;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A value of a message that a template names.
 *
 * @param path the level of {@link Kind#LEVEL}, the name of {@link Kind#PROPERTY}, the members and
 *     indexes of {@link Kind#JSON}; else empty
 */
public record Field(Kind kind, List<String> path) {
    private static final Pattern LEVEL = Pattern.compile("topic\\[(\\d{1,4})]");
    private static final Pattern JSON = Pattern.compile("payload(\\.[^.\\[\\]]++|\\[\\d{1,9}])++");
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

    /** The field of what stands between the braces. */
    static Field parse(String name) throws InvalidValue {
        Kind plain = PLAIN.get(name);
        Matcher level = LEVEL.matcher(name);
        if (plain != null) {
            return new Field(plain, List.of());
        } else if (level.matches()) {
            return new Field(Kind.LEVEL, List.of(level.group(1)));
        } else if (JSON.matcher(name).matches()) {
            return new Field(
                    Kind.JSON, Pattern.compile("[.\\[\\]]+").splitAsStream(name).skip(1).toList());
        } else if (name.startsWith(PROPERTY) && name.length() > PROPERTY.length()) {
            return new Field(Kind.PROPERTY, List.of(name.substring(PROPERTY.length())));
        }
        throw new InvalidValue(
                Types.quote("${" + name + "}")
                        + " is no field of a message; there are "
                        + String.join(", ", new TreeSet<>(PLAIN.keySet()))
                        + ", topic[N], payload.MEMBER and property.NAME");
    }
}
