package io.carillon.config.bridge;

import static io.carillon.config.schema.Types.quote;

import io.carillon.config.schema.InvalidValue;
import io.carillon.config.schema.ValueType;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.TopicFilter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A topic that a bridge forwards, in the syntax of Mosquitto's {@code topic} lines: {@code PATTERN
 * [out | in | both [QOS [LOCAL-PREFIX REMOTE-PREFIX]]]}, with {@code ""} for an empty field. Unlike
 * there, QoS defaults to 1, so that acknowledged messages survive an outage.
 *
 * @param pattern what follows the prefix, with wildcards; empty if each prefix is a whole topic
 * @param qos the highest QoS at which messages are forwarded, 0 to 2
 * @param localPrefix the topic prefix on this broker; without wildcards, may be empty
 * @param remotePrefix the topic prefix on the remote broker
 */
public record BridgeTopic(
        String pattern, Direction direction, int qos, String localPrefix, String remotePrefix) {

    public enum Direction {
        /** From the local broker to the remote one. */
        OUT,
        IN,
        BOTH
    }

    private static final String EMPTY = "\"\"";
    private static final String FORM =
            "PATTERN [out|in|both [QOS [LOCAL-PREFIX REMOTE-PREFIX]]], such as 'sensors/# out 1'";

    static final ValueType<BridgeTopic> TYPE =
            new ValueType<>() {
                @Override
                public BridgeTopic parse(String text) throws InvalidValue {
                    return BridgeTopic.parse(text);
                }

                @Override
                public String format(BridgeTopic value) {
                    return value.toString();
                }

                @Override
                public boolean mayHoldComma() {
                    return true;
                }

                @Override
                public List<String> takes() {
                    return Arrays.stream(Direction.values())
                            .map(each -> "PATTERN %s QOS LOCAL REMOTE".formatted(lower(each)))
                            .toList();
                }
            };

    public boolean isOut() {
        return direction != Direction.IN;
    }

    public boolean isIn() {
        return direction != Direction.OUT;
    }

    private static BridgeTopic parse(String text) throws InvalidValue {
        String[] words = text.split("\\s+");
        if (text.isEmpty() || words.length > 5 || words.length == 4) {
            throw new InvalidValue(quote(text) + " is not " + FORM);
        }
        BridgeTopic topic =
                new BridgeTopic(
                        word(words, 0),
                        direction(words.length > 1 ? words[1] : "out", text),
                        qos(words.length > 2 ? words[2] : "1", text),
                        word(words, 3),
                        word(words, 4));
        checkFilter(topic.localPrefix(), topic.pattern(), text);
        checkFilter(topic.remotePrefix(), topic.pattern(), text);
        return topic;
    }

    private static String word(String[] words, int index) throws InvalidValue {
        if (index >= words.length || words[index].equals(EMPTY)) {
            return "";
        }
        if (words[index].startsWith("\"") || words[index].endsWith("\"")) {
            // The quotes would become part of the topic, which would never match.
            throw new InvalidValue(
                    "write " + quote(words[index].replace("\"", "")) + " without double quotes");
        }
        return words[index];
    }

    private static Direction direction(String word, String text) throws InvalidValue {
        for (Direction direction : Direction.values()) {
            if (lower(direction).equals(word)) {
                return direction;
            }
        }
        throw new InvalidValue(
                quote(text)
                        + " has "
                        + quote(word)
                        + " where out, in or both is expected: "
                        + FORM);
    }

    private static int qos(String word, String text) throws InvalidValue {
        if (!word.matches("[012]")) {
            throw new InvalidValue(
                    quote(text)
                            + " has "
                            + quote(word)
                            + " where QoS 0, 1 or 2 is expected: "
                            + FORM);
        }
        return Integer.parseInt(word);
    }

    private static void checkFilter(String prefix, String pattern, String text)
            throws InvalidValue {
        if (prefix.indexOf('+') >= 0 || prefix.indexOf('#') >= 0) {
            throw new InvalidValue(quote(text) + " has a wildcard in the prefix " + quote(prefix));
        }
        try {
            if (TopicFilter.of(prefix + pattern).isShared()) {
                throw new InvalidValue(
                        quote(text) + ": bridges do not support shared subscriptions");
            }
        } catch (InvalidTopic e) {
            throw new InvalidValue(quote(text) + ": " + e.getMessage());
        }
    }

    private static String lower(Direction direction) {
        return direction.name().toLowerCase(Locale.ROOT);
    }

    private static String orEmpty(String word) {
        return word.isEmpty() ? EMPTY : word;
    }

    @Override
    public String toString() {
        String line = orEmpty(pattern) + " " + lower(direction) + " " + qos;
        return localPrefix.isEmpty() && remotePrefix.isEmpty()
                ? line
                : line + " " + orEmpty(localPrefix) + " " + orEmpty(remotePrefix);
    }
}
