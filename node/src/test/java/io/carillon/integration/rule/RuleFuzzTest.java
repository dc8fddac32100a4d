package io.carillon.integration.rule;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.carillon.config.sink.PublishConfig;
import io.carillon.integration.rule.function.Kind;
import io.carillon.integration.sink.SinkTargets;
import io.carillon.integration.sink.api.RecordRefused;
import io.carillon.integration.sink.api.SinkMessage;
import io.carillon.integration.sink.publish.Outputs;
import io.carillon.mqtt.codec.ForwardedProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.UserProperties;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * For any definition and payload: only the declared exception is thrown, the outcome is repeatable,
 * and the values are valid JSON.
 */
final class RuleFuzzTest {
    /** A JSON parser that is independent of the broker's writer. */
    private static final ObjectMapper JACKSON = new ObjectMapper();

    private static final List<String> KEYS =
            List.of(
                    "values.v",
                    "where",
                    "forEach",
                    "schema",
                    "publish.payload",
                    "publish.topic",
                    "publish.qos",
                    "publish.retain",
                    "publish.properties.p",
                    Outputs.HOPS);

    /** A digit that selects the key, its value, a line feed and the payload. */
    @FuzzTest
    void anyDefinition(byte[] data) {
        int end = new String(data, ISO_8859_1).indexOf('\n');
        if (end > 0) {
            String key = KEYS.get(Math.floorMod(data[0] - '0', KEYS.size()));
            byte[] payload = Arrays.copyOfRange(data, end + 1, data.length);
            String value = new String(data, 1, end - 1, UTF_8);
            if (key.equals(Outputs.HOPS)) {
                checkHops(value, payload);
            } else {
                check(key, value, payload);
            }
        }
    }

    /** Whatever count a publisher claims, an output has one valid count, so that loops stop. */
    private static void checkHops(String claimed, byte[] payload) {
        if (claimed.contains("\0") || claimed.length() > 10_000) {
            return; // not a valid property
        }
        PublishConfig config =
                (PublishConfig) assertDoesNotThrow(() -> TestRules.of()).sink().target();
        SinkMessage input = TestRules.message(payload, UserProperties.of(Outputs.HOPS, claimed));
        Message output;
        try {
            output = Outputs.render(config, input).message();
        } catch (RecordRefused _) {
            assertTrue(Integer.parseInt(claimed) >= Outputs.HOPS_MAX, claimed);
            return;
        }
        List<UserProperties.Pair> pairs =
                ForwardedProperties.of(output.properties()).users().pairs();
        assertEquals(1, pairs.size());
        int hops = Integer.parseInt(pairs.getFirst().value());
        assertTrue(hops >= 1 && hops <= Outputs.HOPS_MAX, claimed);
        if (claimed.matches("\\d")) {
            assertEquals(Integer.parseInt(claimed) + 1, hops);
        }
    }

    /** The bytes are the choices of a generator, which reaches deeper than mutated text. */
    @FuzzTest
    void anyWellTypedExpression(byte[] data) {
        ByteBuffer choices = ByteBuffer.wrap(data);
        RandomExpressions random =
                new RandomExpressions(
                        bound ->
                                choices.hasRemaining()
                                        ? Byte.toUnsignedInt(choices.get()) % bound
                                        : 0);
        check("values.v", random.of(Kind.ANY, 5), random.payload(3).getBytes(UTF_8));
    }

    /** Applies the rule twice and compares; returns whether there was an output. */
    static boolean check(String key, String value, byte[] payload) {
        TestRules rule;
        try {
            rule = TestRules.of(key, value);
        } catch (TestRules.Invalid _) {
            return false;
        }
        try {
            List<String> outputs = outputs(rule, payload);
            assertEquals(outputs, outputs(rule, payload));
            assertTrue(outputs.size() <= 1_000);
            if (key.equals("values.v")) {
                String json = outputs.getFirst();
                assertDoesNotThrow(() -> JACKSON.readTree(json), json);
            }
            return !outputs.isEmpty();
        } catch (RecordRefused e) {
            assertFalse(e.getMessage().contains(": internal error: "), e.getMessage());
            return false;
        }
    }

    private static List<String> outputs(TestRules rule, byte[] payload) throws RecordRefused {
        List<String> bodies = new ArrayList<>();
        for (SinkMessage output : rule.rule().apply(TestRules.message(payload)).outputs()) {
            var preview = SinkTargets.preview(rule.sink(), output);
            String property = preview.details().getOrDefault("property.p", "");
            assertTrue(property.codePoints().noneMatch(Topic::isDisallowed), property);
            bodies.add(new String(preview.body(), UTF_8));
        }
        return bodies;
    }
}
