package io.carillon.simulation.matrix;

import io.carillon.mqtt.packet.Topic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The copies of messages that one subscriber has received. */
final class Received {
    private final String name;
    private final Map<Integer, Set<Object>> copies = new HashMap<>();
    private final List<String> otherTopics = new ArrayList<>();

    Received(String name) {
        this.name = name;
    }

    /**
     * Records a delivery.
     *
     * @param position identifies the queue entry, whose redelivery is not another copy
     */
    void add(Topic topic, Object position) {
        String text = topic.name();
        if (text.startsWith(Fixture.UNRELATED) || text.startsWith(Fixture.PERMITTED)) {
            otherTopics.add(text);
        } else {
            copies.computeIfAbsent(text.charAt(text.length() - 1) - '0', _ -> new HashSet<>())
                    .add(position);
        }
    }

    int copiesOf(int number) {
        return copies.getOrDefault(number, Set.of()).size();
    }

    int copiesOf(String otherTopic) {
        return Collections.frequency(otherTopics, otherTopic);
    }

    /** The number of distinct messages under test. */
    int size() {
        return copies.size();
    }

    @Override
    public String toString() {
        return name + " " + copies.keySet();
    }
}
