package io.carillon.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RouteSummaryTest {
    private final TopicTrie trie = new TopicTrie();

    static String page(long session, String filter) {
        Subscription subscription =
                new Subscription(
                        TopicFilter.of(filter), SubscriptionOptions.of(QoS.AT_LEAST_ONCE), 0);
        return SummaryPage.split(
                        new TreeMap<>(
                                Map.of(session, SummaryPage.fingerprints(List.of(subscription)))))
                .get(session);
    }

    private static List<String> paths(String... levels) {
        List<String> paths = new ArrayList<>(List.of(levels));
        for (String first : levels) {
            for (String second : levels) {
                paths.add(first + "/" + second);
                for (String third : levels) {
                    paths.add(first + "/" + second + "/" + third);
                }
            }
        }
        paths.removeIf(path -> path.isEmpty() || path.contains("#/"));
        return paths;
    }

    @Test
    void matchesExactlyWhatTheTrieMatches() {
        List<String> filters = paths("a", "ä", "", "$s", "+", "#");
        for (int i = 0; i < filters.size(); i++) {
            trie.summarize(3, page(i, filters.get(i)), RouteSummary.Origin.PEER, true);
        }
        for (String name : paths("a", "ä", "", "$s", "b")) {
            Topic topic = Topic.of(name);
            assertEquals(
                    filters.stream()
                            .filter(
                                    filter ->
                                            new FilterMatcher(TopicFilter.of(filter))
                                                    .matches(topic))
                            .sorted()
                            .toList(),
                    trie.summary().filters(topic, 3).stream().sorted().toList(),
                    name);
            assertEquals(List.of(), trie.summary().filters(topic, 4));
        }
    }

    @Test
    void removalKeepsTheOtherRoutesAndRefreshesCachedMatches() {
        LiveMatch cached = trie.live(Topic.of("d/1/x"));
        assertTrue(cached.now().isEmpty());
        int count = 30_000;
        for (int i = 0; i < count; i++) {
            trie.summarize(i % 5, page(i, "d/" + i + "/#"), RouteSummary.Origin.PEER, true);
        }
        for (int i = 0; i < count; i += 2) {
            trie.summarize(i % 5, page(i, "d/" + i + "/#"), RouteSummary.Origin.PEER, false);
        }
        for (int i = 0; i < count; i++) {
            assertEquals(i % 2, trie.match(Topic.of("d/" + i)).targets(i % 5).size());
        }
        assertEquals(1, cached.now().targetCount());
    }

    @Test
    void aPopularFilterMatchesUntilItsLastSessionLeaves() {
        for (int i = 0; i < 600; i++) {
            trie.summarize(1, page(i, "all"), RouteSummary.Origin.PEER, true);
        }
        for (int i = 0; i < 600; i++) {
            assertEquals(1, trie.match(Topic.of("all")).targetCount());
            trie.summarize(1, page(i, "all"), RouteSummary.Origin.PEER, false);
        }
        assertEquals(0, trie.routeBytes());
    }

    @Test
    void theStoredFormDoesNotChange() {
        assertEquals(
                "000001430000000000000200000000000000070100007fb5fbe8f0",
                HexFormat.of()
                        .formatHex(page(7, "dev/+/cmd/#").getBytes(StandardCharsets.ISO_8859_1)));
    }

    @Test
    void aTruncatedPageIsRejectedWhole() {
        String page = page(1, "a/#");
        assertThrows(
                InvalidTopic.class,
                () ->
                        trie.summarize(
                                0,
                                page.substring(0, page.length() - 1),
                                RouteSummary.Origin.PEER,
                                true));
        assertEquals(0, trie.routeBytes());
    }
}
