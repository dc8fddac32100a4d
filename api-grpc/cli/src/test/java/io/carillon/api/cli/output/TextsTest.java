package io.carillon.api.cli.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.carillon.api.v1.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TextsTest {
    @ParameterizedTest
    @CsvSource({"0, 0 B", "1023, 1023 B", "1536, 1.5 KiB", "314572800, 300 MiB"})
    void bytes(long bytes, String text) {
        assertEquals(text, Texts.bytes(bytes));
    }

    @ParameterizedTest
    @CsvSource({"0, 0s", "59, 59s", "60, 1m", "725, 12m 5s", "3600, 1h", "90000, 1d 1h"})
    void durations(long seconds, String text) {
        assertEquals(text, Texts.duration(seconds));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "0.25, 0.3", "12.4, 12", "34567, 34.6k", "2500000, 2.50M"})
    void rates(double perSecond, String text) {
        assertEquals(text, Texts.rate(perSecond));
    }

    @Test
    void payloads() {
        assertEquals("21 °C⏎", Texts.payload(ByteString.copyFromUtf8("21 °C\n")));
        assertEquals("0x00ff", Texts.payload(ByteString.copyFrom(new byte[] {0, -1})));
    }

    @Test
    void programsGetEveryField() {
        Node node = Node.newBuilder().setName("n1").setConnections(3).build();
        assertEquals("n1", value(Format.JSON.write(node, true), "\"name\":\"([^\"]*)"));
        assertEquals("0", value(Format.JSON.write(node, true), "\"processors\":(\\d+)"));
        assertEquals("n1", value(Format.YAML.write(node, false), "(?m)^name: (.*)$"));
        assertEquals("'3'", value(Format.YAML.write(node, false), "(?m)^connections: (.*)$"));
    }

    @Test
    void anyNameIsAnAnswer() {
        String name = "a\u009Bb\uFFFF".repeat(1_000_000);
        Node node = Node.newBuilder().setName(name).build();
        assertTrue(Format.YAML.write(node, false).length() > name.length());
        Node off = Node.newBuilder().setName("off").build();
        assertEquals("'off'", value(Format.YAML.write(off, false), "(?m)^name: (.*)$"));
    }

    private static String value(String text, String pattern) {
        return java.util.regex.Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(pattern + " is not in " + text))
                .group(1);
    }
}
