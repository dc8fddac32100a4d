package io.carillon.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.Topic;
import java.nio.charset.StandardCharsets;
import java.util.List;

class SummaryPageFuzzTest {
    /** A peer's page is rejected whole, or matches without an error and can be withdrawn. */
    @FuzzTest
    void anyPage(byte[] bytes) {
        TopicTrie trie = new TopicTrie();
        String page = new String(bytes, StandardCharsets.ISO_8859_1);
        try {
            trie.summarize(0, page, RouteSummary.Origin.PEER, true);
            assertTrue(trie.match(Topic.of("dev/7/cmd")).targetCount() <= 1);
            trie.summarize(0, page, RouteSummary.Origin.PEER, false);
        } catch (InvalidTopic _) {
            assertEquals(List.of(), trie.summary().shapes());
        }
        assertEquals(0, trie.routeBytes());
    }
}
