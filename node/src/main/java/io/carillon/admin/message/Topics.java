package io.carillon.admin.message;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;

/** Parses the topics and filters in admin requests. */
public final class Topics {
    private Topics() {}

    public static Topic topic(String name) throws Refused {
        try {
            return Topic.of(name);
        } catch (InvalidTopic e) {
            throw invalid(e);
        }
    }

    /** Parses a topic filter, and rejects shared subscriptions. */
    public static TopicFilter filter(String text) throws Refused {
        TopicFilter filter;
        try {
            filter = TopicFilter.of(text);
        } catch (InvalidTopic e) {
            throw invalid(e);
        }
        if (filter.isShared()) {
            throw new Refused(
                    Code.INVALID_ARGUMENT,
                    "a shared subscription is not allowed here; try " + filter.pattern());
        }
        return filter;
    }

    private static Refused invalid(InvalidTopic e) {
        return new Refused(Code.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
    }
}
