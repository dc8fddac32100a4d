package io.carillon.shard.state;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Topic;
import io.carillon.shard.api.RetainedConflicts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** The latest retained values that a leader has replayed, until their topic is written again. */
public final class RecentReplays {
    private static final int VALUES_MAX = 1_024;
    private static final int TOPIC_LENGTH_MAX = 512;

    /** The checksum of each client's value, by topic; the oldest come first. */
    private final LinkedHashMap<String, SequencedMap<String, Integer>> topics =
            new LinkedHashMap<>(0);

    private int values;

    public void add(String clientId, Message value) {
        String topic = value.topic().name();
        if (topic.length() > TOPIC_LENGTH_MAX) {
            return;
        }
        Map<String, Integer> clients = topics.computeIfAbsent(topic, _ -> new LinkedHashMap<>(2));
        values += clients.put(clientId, RetainedConflicts.checksum(value)) == null ? 1 : 0;
        if (values > VALUES_MAX) {
            SequencedMap<String, Integer> oldest = topics.firstEntry().getValue();
            oldest.pollFirstEntry();
            values--;
            if (oldest.isEmpty()) {
                topics.pollFirstEntry();
            }
        }
    }

    public void forget(Topic topic) {
        Map<String, Integer> clients = topics.remove(topic.name());
        values -= clients == null ? 0 : clients.size();
    }

    /** The clients that were replayed another value of this message's topic. */
    public List<String> differingFrom(Message write) {
        Map<String, Integer> clients = topics.get(write.topic().name());
        if (clients == null) {
            return List.of();
        }
        int checksum = RetainedConflicts.checksum(write);
        return clients.entrySet().stream()
                .filter(each -> each.getValue() != checksum)
                .map(Map.Entry::getKey)
                .toList();
    }
}
