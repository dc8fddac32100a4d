package io.carillon.mqtt.packet;

/**
 * A subscription as a session holds it: a valid filter, its options and its identifier.
 *
 * @param identifier 1 to 268,435,455, or 0 where the client gave none
 */
public record Subscription(TopicFilter filter, SubscriptionOptions options, int identifier) {
    /** The highest identifier. Source: MQTT 5.0, 3.8.2.1.2. */
    public static final int IDENTIFIER_MAX = 268_435_455;

    /**
     * True if subscribing brings the retained messages [MQTT-3.3.1-9] [MQTT-3.3.1-10]
     * [MQTT-3.3.1-11] [MQTT3-3.3.1-6].
     *
     * @param isNew whether the session did not have this filter
     */
    public boolean wantsRetained(boolean isNew) {
        return !filter.isShared()
                && switch (options.retainHandling()) {
                    case ALWAYS -> true;
                    case IF_NEW -> isNew;
                    case NEVER -> false;
                };
    }
}
