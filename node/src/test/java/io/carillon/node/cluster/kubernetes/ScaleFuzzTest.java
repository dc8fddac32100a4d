package io.carillon.node.cluster.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.testing.Cost;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Any response of the API server is a valid replica count, or an IOException. */
final class ScaleFuzzTest {
    static Stream<byte[]> responses() {
        return Stream.of("3", "-1", "4294967297", "[1]", "null")
                .map(count -> "{\"spec\":{\"replicas\":" + count + "},\"status\":{}}")
                .map(text -> text.getBytes(UTF_8));
    }

    @MethodSource("responses")
    @FuzzTest
    void anyResponse(byte[] data) {
        Cost.check(data.length, () -> check(new String(data, UTF_8)));
    }

    private static void check(String json) {
        Scale scale;
        try {
            scale = Scale.parse(json);
        } catch (IOException _) {
            return;
        }
        assertTrue(scale.wanted() >= 0 && scale.existing() >= 0, scale::toString);
    }
}
