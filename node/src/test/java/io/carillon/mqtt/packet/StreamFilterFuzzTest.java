package io.carillon.mqtt.packet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever follows {@code $stream/}, the ACL sees the stream and the topics that are read. */
class StreamFilterFuzzTest {
    private static final long NOW = 100_000_000;

    static Stream<Arguments> filters() {
        return Stream.of(
                        "s",
                        "s/",
                        "+/a",
                        "@/a",
                        "s@@/#",
                        "s@-1h30m/a/+",
                        "s@0/a@b",
                        "s//",
                        "s@p.1f.z.-1/a",
                        "s/$share/g/a")
                .map(text -> Arguments.of((Object) text.getBytes(UTF_8)));
    }

    @MethodSource("filters")
    @FuzzTest
    void anyFilter(byte[] text) {
        StreamFilter filter;
        try {
            filter = StreamFilter.of(TopicFilter.of(StreamFilter.PREFIX + new String(text, UTF_8)));
            assertTrue(filter == null || filter.start(UserProperties.NONE, NOW).millis() >= 0);
        } catch (InvalidTopic _) {
            return;
        }
        if (filter != null) {
            assertEquals(
                    new StreamFilter(filter.stream(), null, filter.pattern()),
                    StreamFilter.of(filter.canonical()));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "earliest,0",
        "0,0",
        "1798761600000999,1798761600000",
        "-5ms,99999995",
        "-1h1m1s,96339000",
        "-1d,13600000",
        "-999999999d,0"
    })
    void validOffsets(String text, long millis) {
        assertEquals(millis, StreamOffset.parse(text, NOW).millis());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-",
                "-1",
                "1h",
                "-1y",
                "-1.5h",
                "first",
                "1798761600",
                "1798761600000",
                "1798761600000000000"
            })
    void invalidOffsets(String text) {
        assertThrows(InvalidTopic.class, () -> StreamOffset.parse(text, NOW));
    }
}
