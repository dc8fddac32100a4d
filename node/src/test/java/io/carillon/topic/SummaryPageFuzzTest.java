package io.carillon.topic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.testing.Cost;
import io.carillon.topic.SummaryPage.Fingerprint;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** A page of the route summary is rejected, or survives a round trip. */
final class SummaryPageFuzzTest {
    static Stream<byte[]> pages() {
        List<Fingerprint> filters =
                Stream.of("a/+/c", "a/#", "b")
                        .map(each -> Fingerprint.of(TopicFilter.of(each)))
                        .toList();
        return SummaryPage.split(
                        new TreeMap<>(
                                Map.of(
                                        1L,
                                        filters,
                                        7L,
                                        filters,
                                        9L,
                                        Collections.nCopies(101, filters.getFirst()))))
                .values()
                .stream()
                .map(page -> page.getBytes(ISO_8859_1));
    }

    @MethodSource("pages")
    @FuzzTest
    void anyPage(byte[] data) {
        Cost.check(data.length, () -> check(new String(data, ISO_8859_1)));
    }

    private static void check(String page) {
        NavigableMap<Long, List<Fingerprint>> sessions;
        try {
            sessions = SummaryPage.decode(page);
        } catch (InvalidTopic _) {
            return;
        }
        sessions.values().removeIf(List::isEmpty);
        if (!sessions.isEmpty()) {
            assertEquals(
                    sessions.firstEntry().getValue(),
                    SummaryPage.decode(page, sessions.firstKey()));
        }
        Map<Long, List<Fingerprint>> again = new TreeMap<>();
        SummaryPage.split(sessions)
                .values()
                .forEach(each -> again.putAll(SummaryPage.decode(each)));
        assertEquals(sessions, again);
    }
}
