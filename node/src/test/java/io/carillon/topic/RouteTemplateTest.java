package io.carillon.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RouteTemplateTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a/id",
                "a/id/#",
                "id/a",
                "+/id/a/#",
                "a/+/id/+",
                "/a/id",
                "a/id/",
                "id/id/#",
                "a/id/+/#",
                "id/a//#"
            })
    void matchesLikeTheTrie(String filter) {
        RouteTemplate template = RouteTemplate.of(filter, "id");
        FilterMatcher matcher = new FilterMatcher(TopicFilter.of(filter));
        assertEquals("id", template.ownerOf(filter));
        assertNull(template.ownerOf(template.filter()));
        assertNull(template.ownerOf(filter + "/a"));
        List<String> levels = List.of("", "a", "ab", "id", "$a");
        List<String> names = new ArrayList<>(levels);
        for (int i = 0; names.size() < 780; i++) {
            String parent = names.get(i);
            levels.forEach(level -> names.add(parent + "/" + level));
        }

        for (String name : names.subList(1, names.size())) {
            Topic topic = Topic.of(name);
            assertEquals(matcher.matches(topic), "id".equals(template.clientIdOf(topic)), name);
            if (matcher.matches(topic)) {
                UnconfirmedChanges changes = new UnconfirmedChanges();
                changes.addRetained(topic);
                assertTrue(changes.containsRetained(filter), name);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "id/#,id",
        "/+/id,id",
        "a/id7,id",
        "$share/g/a/id,id",
        "a/+,+",
        "a/#,#",
        "a/b/c,b/c"
    })
    void otherFiltersHaveNone(String filter, String clientId) {
        assertNull(RouteTemplate.of(filter, clientId));
    }

    @Test
    void aBarrierConfirmsOnlyEarlierChanges() {
        UnconfirmedChanges changes = new UnconfirmedChanges();
        changes.add(1, "early");
        long barrier = changes.beginBarrier();
        changes.add(1, "late");
        changes.completeBarrier(barrier);

        assertEquals(
                List.of(false, true),
                List.of(changes.contains(1, "early"), changes.contains(1, "late")));
    }
}
