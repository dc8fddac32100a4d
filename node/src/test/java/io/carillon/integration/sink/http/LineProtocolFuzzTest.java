package io.carillon.integration.sink.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.config.sink.InfluxConfig;
import io.carillon.config.sink.Template;
import io.carillon.integration.sink.api.RecordRefused;
import io.carillon.integration.sink.api.SinkMessage;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.Queued;
import io.carillon.testing.Cost;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Any payload gives exactly one point with its own tag and time, or is rejected. Any response of
 * InfluxDB blames only messages of the batch.
 */
final class LineProtocolFuzzTest {
    private static final String NAME = "(?:\\\\[,= ]|[^,= \\n])++";
    private static final String FIELD =
            NAME + "=(?:\"(?:\\\\[^\\n]|[^\"\\\\\\n])*+\"|[-.\\dE]++i?|true|false)";
    private static final String UNTIMED = "m,t=" + NAME + " " + FIELD + "(?:," + FIELD + ")*+ ";
    private static final Pattern POINT = Pattern.compile(UNTIMED + "5000227");
    private static final Pattern TIMED_POINT = Pattern.compile(UNTIMED + "-?\\d{1,19}");
    private static final List<SinkMessage> BATCH =
            List.of(
                    message(7, "{\"v\":\"a\",\"v_string\":1}".getBytes(UTF_8)),
                    message(8, "{\"v\":1}".getBytes(UTF_8)),
                    message(9, "{\"v\":\"b\"}".getBytes(UTF_8)));

    static Stream<byte[]> payloads() {
        return Stream.of(
                        "+21.5",
                        "1\nm,t=b v=2",
                        "a\\",
                        "a b,c=\"d",
                        "{\"n\":1e3,\"a b\":[true,\"\\n\"],\"\":1}",
                        "{\"n\":1e999}",
                        "[\"\\ud800\"]",
                        "-1700000000000000001",
                        "{\"ts\":\"2026-08-26T17:05:18.3Z\",\"v\":{\"t\":1,\"time\":[2]}}",
                        "{\"ts\":1.7e18,\"v\":true}",
                        "{\"ts\":\"9999-01-01T00:00:00Z\",\"v\":1}",
                        "{\"error\":\"partial write of line protocol occurred\",\"data\":[{\"line_number\":2,\"error_message\":\"x\"}]}",
                        "{\"data\":{\"line_number\":1,\"error_message\":\"invalid column type for column 'v', expected iox::column_type::field::float, got iox::column_type::field::string\"}}",
                        "{\"error\":\"input field \\\"v\\\" on measurement \\\"m\\\" is type string, already exists as type float dropped=2\"}",
                        "{\"message\":\"partial write: points beyond retention policy dropped=1\"}")
                .map(each -> each.getBytes(UTF_8));
    }

    @MethodSource("payloads")
    @FuzzTest
    void anyPayload(byte[] data) throws RecordRefused {
        Cost.check(data.length, () -> response(new String(data, UTF_8)));
        SinkMessage message = message(7, data);
        Cost.check(data.length, () -> timeAndSource(message, new String(data, UTF_8)));
        try {
            String line =
                    new LineTemplate(Template.of("m,t=a${payload} v=\"${payload}\" 5000227"))
                            .fill(message);
            assertTrue(POINT.matcher(line).matches(), line);
        } catch (RecordRefused e) {
            assertEquals(message, e.culprit());
        }
        for (String tag : List.of("${topic}", "${payload}")) {
            InfluxConfig config =
                    new InfluxConfig(
                            Template.of("m"),
                            Map.of("t", Template.of(tag)),
                            Map.of(),
                            Optional.empty(),
                            Map.of("n", InfluxConfig.FieldType.INTEGER),
                            Optional.empty());
            try {
                String line = new LineProtocol(config, message, Set.of()).line();
                assertTrue(POINT.matcher(line).matches(), line);
            } catch (RecordRefused e) {
                assertEquals(message, e.culprit());
            }
        }
    }

    private static void timeAndSource(SinkMessage message, String payload) {
        for (InfluxConfig config :
                List.of(config("${payload.v}", "${payload.ts}"), config(null, "${payload}"))) {
            try {
                String line = new LineProtocol(config, message, Set.of()).line();
                assertTrue(TIMED_POINT.matcher(line).matches(), line);
                if (config.source().isEmpty() && payload.matches("-?[1-9]\\d*+")) {
                    assertTrue(line.endsWith(" " + payload), line);
                }
            } catch (RecordRefused e) {
                assertEquals(message, e.culprit());
            }
        }
    }

    private static void response(String response) throws RecordRefused {
        assertTrue(RejectedLines.of(response).lines().stream().allMatch(each -> each.number() > 0));
        PartialWrites writes = new PartialWrites(config(null, null));
        List<SinkMessage> culprits =
                writes.dropped(BATCH, response, "why").refused().stream()
                        .map(RecordRefused::requireCulprit)
                        .toList();
        assertEquals(BATCH.stream().filter(culprits::contains).toList(), culprits);
        if (writes.avoidConflict(BATCH, response)) {
            // Otherwise the sink would send the batch forever.
            assertFalse(writes.avoidConflict(BATCH, response));
            String line = writes.point(BATCH.getFirst()).line();
            assertTrue(POINT.matcher(line).matches(), line);
        }
    }

    private static InfluxConfig config(@Nullable String source, @Nullable String time) {
        return new InfluxConfig(
                Template.of("m"),
                Map.of("t", Template.of("${topic}")),
                Map.of(),
                Optional.ofNullable(source).map(Template::of),
                Map.of(),
                Optional.ofNullable(time).map(Template::of));
    }

    private static SinkMessage message(long seq, byte[] payload) {
        Message message = Message.of(Topic.of("a"), payload);
        return new SinkMessage(
                "q", 3, new Queued(seq, QoS.AT_LEAST_ONCE, false, new int[0], null, message, 0), 5);
    }
}
