package io.carillon.stream.partition;

import io.carillon.mqtt.packet.TopicFilter;

/** The literal start of a topic filter, by which indexes find its matches. */
public final class FilterPrefix {

    private FilterPrefix() {}

    /** The levels before the first wildcard, each followed by a slash. */
    public static String of(TopicFilter filter) {
        String pattern = filter.pattern();
        int plus = pattern.indexOf('+');
        int wildcard = plus < 0 ? pattern.indexOf('#') : plus;
        return wildcard < 0 ? pattern + "/" : pattern.substring(0, wildcard);
    }
}
