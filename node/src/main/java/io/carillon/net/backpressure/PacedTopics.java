package io.carillon.net.backpressure;

import io.carillon.mqtt.packet.Topic;
import io.carillon.topic.TopicSets;
import java.util.LinkedHashMap;
import java.util.Map;

/** The filters whose publishers are paced. Each expires a few seconds after its last report. */
final class PacedTopics {
    private static final int PERIODS = 25;
    private static final int FILTERS_MAX = 256;

    private final Map<String, Integer> periodsLeft = new LinkedHashMap<>();
    private int periodsLeftForAll;

    void add(String filter) {
        if (periodsLeft.size() < FILTERS_MAX || periodsLeft.containsKey(filter)) {
            periodsLeft.put(filter, PERIODS);
        }
    }

    void includeAll() {
        periodsLeftForAll = PERIODS;
    }

    boolean includes(Topic topic) {
        if (periodsLeftForAll > 0) {
            return true;
        }
        for (String filter : periodsLeft.keySet()) {
            if (TopicSets.matches(filter, topic.name())) {
                return true;
            }
        }
        return false;
    }

    void endPeriod() {
        periodsLeftForAll = Math.max(0, periodsLeftForAll - 1);
        periodsLeft.replaceAll((_, left) -> left - 1);
        periodsLeft.values().removeIf(left -> left == 0);
    }

    void clear() {
        periodsLeftForAll = 0;
        periodsLeft.clear();
    }
}
