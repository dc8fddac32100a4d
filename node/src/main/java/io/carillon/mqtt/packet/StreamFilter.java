package io.carillon.mqtt.packet;

import org.jspecify.annotations.Nullable;

/** The parts of a subscription to {@code $stream/NAME[@OFFSET][/FILTER]}. */
public record StreamFilter(String stream, @Nullable String offset, String pattern) {
    public static final String PREFIX = "$stream/";

    public static boolean hasPrefix(TopicFilter filter) {
        return filter.pattern().startsWith(PREFIX);
    }

    /** Null unless the filter has this form and is not shared. */
    public static @Nullable StreamFilter of(TopicFilter filter) {
        if (!filter.text().startsWith(PREFIX)) {
            return null;
        }
        String[] levels = filter.text().substring(PREFIX.length()).split("/", 2);
        String[] head = levels[0].split("@", 2);
        String name = head[0];
        String pattern = levels.length == 1 ? "#" : levels[1];
        if (name.isEmpty() || name.equals("+") || name.equals("#") || pattern.isEmpty()) {
            return null;
        }
        return new StreamFilter(name, head.length == 1 ? null : head[1], pattern);
    }

    /** The filter that ACLs see. It has no offset, so that an offset cannot evade a rule. */
    public TopicFilter canonical() {
        String text = PREFIX + stream + "/" + pattern;
        return new TopicFilter(text, null, text);
    }

    /**
     * The offset in the filter, or else in the properties of its SUBSCRIBE, or else the latest.
     *
     * @throws InvalidTopic if it is invalid
     */
    public StreamOffset start(UserProperties properties, long nowMillis) {
        if (offset != null) {
            return StreamOffset.parse(offset, nowMillis);
        }
        for (UserProperties.Pair each : properties.pairs()) {
            if (each.name().equals(StreamOffset.PROPERTY)) {
                return StreamOffset.parse(each.value(), nowMillis);
            }
        }
        return StreamOffset.LATEST;
    }
}
