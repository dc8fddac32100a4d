package io.carillon.mqtt.packet;

import org.jspecify.annotations.Nullable;

/** The parts of a subscription to {@code $stream/NAME[@OFFSET][@prefixed][/FILTER]}. */
public record StreamFilter(String stream, @Nullable String offset, String pattern) {
    public static final String PREFIX = "$stream/";
    private static final String PREFIXED = "@prefixed";

    public static boolean hasPrefix(TopicFilter filter) {
        return filter.pattern().startsWith(PREFIX);
    }

    /** Null unless the filter has this form and is not shared. */
    public static @Nullable StreamFilter of(TopicFilter filter) {
        if (!filter.text().startsWith(PREFIX)) {
            return null;
        }
        String[] levels = filter.text().substring(PREFIX.length()).split("/", 2);
        int suffix = levels[0].endsWith(PREFIXED) ? PREFIXED.length() : 0;
        String[] head = levels[0].substring(0, levels[0].length() - suffix).split("@", 2);
        String name = head[0];
        String pattern = levels.length == 1 ? "#" : levels[1];
        if (name.isEmpty() || name.equals("+") || name.equals("#") || pattern.isEmpty()) {
            return null;
        }
        return new StreamFilter(name, head.length == 1 ? null : head[1], pattern);
    }

    /** Like {@link #of}, also for the shared subscription of a work queue's worker. */
    public static @Nullable StreamFilter ofPattern(TopicFilter filter) {
        return hasPrefix(filter)
                ? of(new TopicFilter(filter.pattern(), null, filter.pattern()))
                : null;
    }

    /** The first two levels of a filter or topic with {@code @prefixed}; empty for any other. */
    public static String deliveryPrefix(String text) {
        if (!text.startsWith(PREFIX)) {
            return "";
        }
        int slash = text.indexOf('/', PREFIX.length());
        String head = slash < 0 ? text : text.substring(0, slash);
        return head.endsWith(PREFIXED) ? head + "/" : "";
    }

    /** The topic under which a delivered message was published. */
    public static Topic original(Topic delivered) {
        int length = deliveryPrefix(delivered.name()).length();
        return length == 0 || length >= delivered.name().length()
                ? delivered
                : Topic.of(delivered.name().substring(length));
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
            return StreamOffset.parseStart(offset, nowMillis);
        }
        for (UserProperties.Pair each : properties.pairs()) {
            if (each.name().equals(StreamOffset.PROPERTY)) {
                return StreamOffset.parseStart(each.value(), nowMillis);
            }
        }
        return StreamOffset.LATEST;
    }
}
