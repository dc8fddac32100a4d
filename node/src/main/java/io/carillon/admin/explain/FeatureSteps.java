package io.carillon.admin.explain;

import io.carillon.admin.explain.Steps.Check;
import io.carillon.mqtt.packet.DelayedTopic;
import io.carillon.mqtt.packet.SparkplugTopics;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.Topic;
import io.carillon.shard.api.SessionState;
import io.carillon.shard.api.ShardFeatures;
import io.carillon.shard.api.WorkQueueSpec;
import io.carillon.shard.outbox.PresenceEvent;
import io.carillon.topic.TopicSets;

/** Explains what the opt-in features do with a topic. */
record FeatureSteps(ShardFeatures features, Steps steps) {
    void add(Topic topic) {
        if (DelayedTopic.hasPrefix(topic)) {
            delayed(topic);
        } else if (topic.name().startsWith(PresenceEvent.PREFIX)) {
            presence();
        } else if (SparkplugTopics.originalOf(topic) != null) {
            steps.passes(
                    Check.FEATURE,
                    features.sparkplug()
                            ? "the broker retains the last message to "
                                    + SparkplugTopics.originalOf(topic)
                                    + " here, if it is a birth message"
                            : "this is an ordinary topic, because mqtt.sparkplugAware is false");
        }
    }

    /** Explains delivery through a work queue; false if the session is no worker for the topic. */
    boolean addWorker(SessionState session, Topic topic) {
        for (Subscription subscription : session.subscriptions()) {
            WorkQueueSpec queue = features.workQueues().joinedBy(subscription.filter());
            if (queue != null && TopicSets.matches(queue.config().filter(), topic.name())) {
                steps.changes(
                        Check.SHARED_GROUP,
                        "work queue "
                                + queue.name()
                                + " stores the message and gives it to one of its workers",
                        "See its backlog: carillonctl work-queue list");
                return true;
            }
        }
        return false;
    }

    private void presence() {
        if (features.presence().getAsBoolean()) {
            steps.passes(
                    Check.FEATURE, "the broker publishes presence events to this topic at QoS 1");
        } else {
            steps.stops(
                    Check.FEATURE,
                    "presence events are off",
                    "Set sys.presence on all nodes; after an upgrade, also run carillonctl cluster finalize");
        }
    }

    private void delayed(Topic topic) {
        String rejection = features.delayed().rejection(topic);
        DelayedTopic delayed = DelayedTopic.parse(topic);
        if (rejection != null) {
            steps.stops(Check.FEATURE, rejection, "Correct the topic or the configuration");
        } else if (delayed != null && features.delayed().enabled()) {
            steps.changes(
                    Check.FEATURE,
                    "the message is published to "
                            + delayed.target()
                            + " after "
                            + delayed.seconds()
                            + " seconds",
                    "See the pending messages: carillonctl delayed list");
        } else {
            steps.passes(
                    Check.FEATURE, "this is an ordinary topic, because delayed.enabled is false");
        }
    }
}
