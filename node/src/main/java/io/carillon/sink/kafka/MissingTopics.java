package io.carillon.sink.kafka;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Topics that the producer has waited for in vain. It would wait a full timeout for each further
 * record, whereas the admin client reports at once whether a topic exists by now.
 */
final class MissingTopics implements AutoCloseable {
    private static final int TOPICS_MAX = 1_024;

    private final KafkaSettings settings;
    private final SequencedSet<String> topics = new LinkedHashSet<>();
    private @Nullable Admin admin;

    MissingTopics(KafkaSettings settings) {
        this.settings = settings;
    }

    void add(String topic) {
        topics.addLast(topic);
        if (topics.size() > TOPICS_MAX) {
            topics.removeFirst();
        }
    }

    boolean isStillMissing(String topic) throws InterruptedException {
        if (topics.isEmpty() || !topics.contains(topic)) {
            return false;
        }
        if (admin == null) {
            admin = Admin.create(settings.admin());
        }
        try {
            admin.describeTopics(List.of(topic)).allTopicNames().get();
        } catch (ExecutionException e) {
            // The producer runs into any other error too, and reports it.
            return e.getCause() instanceof UnknownTopicOrPartitionException;
        }
        topics.remove(topic);
        return false;
    }

    @Override
    public void close() {
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }
}
