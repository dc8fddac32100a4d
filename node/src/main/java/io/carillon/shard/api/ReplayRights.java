package io.carillon.shard.api;

import io.carillon.mqtt.packet.StreamFilter;
import io.carillon.mqtt.packet.Topic;
import io.carillon.topic.TopicScope;
import java.util.function.Function;
import java.util.function.Predicate;

/** What a client may read from streams at the moment: which histories, and which topics in them. */
public record ReplayRights(
        Predicate<StreamFilter> history,
        Predicate<Topic> topics,
        Function<String, TopicScope> scope) {
    public static final ReplayRights ALL =
            new ReplayRights(_ -> true, _ -> true, _ -> TopicScope.ALL);
}
