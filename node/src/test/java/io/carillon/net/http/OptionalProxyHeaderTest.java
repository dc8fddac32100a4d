package io.carillon.net.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

public final class OptionalProxyHeaderTest {
    private static final String REQUEST = "GET /health/ready HTTP/1.1\r\n\r\n";
    private static final String V2 = "\r\n\r\n\0\r\nQUIT\n";

    static List<String> headers() {
        return List.of(
                "PROXY TCP4 192.0.2.7 192.0.2.8 40000 9464\r\n",
                V2 + " \0\0\0",
                V2 + " \021\1\0" + "\n".repeat(256));
    }

    static List<String> others() {
        return List.of(
                REQUEST, "POST / HTTP/1.1\r\n", "\r\n" + REQUEST, "PROXY " + "x".repeat(200));
    }

    @ParameterizedTest
    @MethodSource("headers")
    void oneHeaderIsSkipped(String header) {
        assertPasses(REQUEST + header, header + REQUEST + header);
    }

    @ParameterizedTest
    @MethodSource("others")
    void otherInputIsUnchanged(String input) {
        assertPasses(input, input);
    }

    private static void assertPasses(String expected, String input) {
        for (int size : List.of(1, input.length())) {
            assertEquals(expected, passed(input, size));
        }
    }

    /** What follows the header, if the input arrives in pieces. Public for the fuzz test. */
    public static String passed(String input, int size) {
        EmbeddedChannel channel = new EmbeddedChannel(new OptionalProxyHeader());
        for (int at = 0; at < input.length(); at += size) {
            int length = Math.min(size, input.length() - at);
            channel.writeInbound(Unpooled.copiedBuffer(input, at, length, ISO_8859_1));
        }
        StringBuilder passed = new StringBuilder();
        for (Object message : channel.inboundMessages()) {
            passed.append(((ByteBuf) message).toString(ISO_8859_1));
        }
        channel.finishAndReleaseAll();
        return passed.toString();
    }
}
