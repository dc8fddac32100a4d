package io.carillon.admin.message;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.PendingMessage;
import io.carillon.topic.TopicSets;

/** Selects delayed messages by their final topic and their user. An empty value matches all. */
record DelayedSelection(String filter, String user) {
    static DelayedSelection of(String filter, String user) throws Refused {
        try {
            if (!filter.isEmpty() && TopicFilter.of(filter).text().startsWith("$")) {
                throw new Refused(
                        Code.INVALID_ARGUMENT,
                        "the filter applies to the final topic, which cannot begin with $; omit $delayed/SECONDS/");
            }
        } catch (InvalidTopic e) {
            throw new Refused(Code.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        }
        return new DelayedSelection(filter, user);
    }

    boolean matches(PendingMessage row) {
        return (user.isEmpty() || user.equals(row.owner()))
                && (filter.isEmpty() || TopicSets.matches(filter, row.message().topic().name()));
    }
}
