package io.carillon.net.listen.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.config.address.Network;
import io.carillon.config.listener.ProxyConfig;
import io.carillon.net.http.OptionalProxyHeaderTest;
import io.carillon.net.listen.channel.ClientAddress;
import io.carillon.testing.Cost;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Any first bytes of a connection are a header, after which the rest arrives unchanged, or close
 * the connection, or are incomplete. How they are split does not matter. Each build replays the
 * seeds, and {@code .ci/fuzz} searches for more.
 */
class ProxyHeaderFuzzTest {
    private static final List<Network> PROXIES = List.of(Network.parse("127.0.0.0/8"));
    private static final long TIMEOUT_MILLIS = 10_000;
    private static final int PIECE_BYTES = 7;
    private static final int V1_BYTES_MAX = 107;

    private record Outcome(boolean opened, boolean closed, long refused, String who, byte[] rest) {}

    static Stream<Arguments> headers() {
        HexFormat hex = HexFormat.of();
        String signature = "0d0a0d0a000d0a515549540a";
        String addresses = "cb007107c000020113880765";
        // Nests the PROXY header's SSL field as deeply as the header's length allows.
        StringBuilder nested = new StringBuilder();
        for (int left = 8_000 - 8; left >= 8; left -= 8) {
            nested.append("20").append(hex.toHexDigits((short) (left - 3))).append("0700000000");
        }
        String deep = nested.toString();
        return Stream.of(
                        "PROXY TCP4 203.0.113.7 192.0.2.1 5000 1883\r\nrest".getBytes(US_ASCII),
                        "PROXY TCP6 fe80::1%eth9 ::1 5000 1883\r\nrest".getBytes(US_ASCII),
                        "PROXY UNKNOWN \r\n".getBytes(US_ASCII),
                        "PROXY ".repeat(40).getBytes(US_ASCII),
                        hex.parseHex(signature + "2111000c" + addresses + "c000"),
                        hex.parseHex(signature + "20000000c000"),
                        hex.parseHex(
                                signature
                                        + "2111001a"
                                        + addresses
                                        + "20000b0700000000220003616e6e"),
                        hex.parseHex(signature + "21110016" + addresses + "20000b07000000002200ff"),
                        hex.parseHex(
                                signature
                                        + "2111"
                                        + hex.toHexDigits((short) (12 + deep.length() / 2))
                                        + addresses
                                        + deep))
                .map(Arguments::of);
    }

    @MethodSource("headers")
    @FuzzTest
    void anyBeginning(byte[] data) {
        Cost.check(data.length, () -> check(new ProxyConfig(PROXIES, true), data));
        Cost.check(data.length, () -> check(new ProxyConfig(PROXIES, false), data));
        Cost.check(data.length, () -> checkOptional(data));
    }

    /** The HTTP endpoint has its own parser, which must skip the header that a listener reads. */
    private static void checkOptional(byte[] data) {
        String input = new String(data, ISO_8859_1);
        int all = Math.max(1, data.length);
        String passed = OptionalProxyHeaderTest.passed(input, all);
        assertEquals(passed, OptionalProxyHeaderTest.passed(input, PIECE_BYTES));
        assertTrue(input.endsWith(passed));
        Outcome listener = outcome(new ProxyConfig(PROXIES, false), data, all);
        int headerBytes = data.length - listener.rest.length;
        // A listener tolerates more in version 1: a longer line, and a line feed within it.
        boolean isLine = headerBytes <= V1_BYTES_MAX && input.indexOf('\n') == headerBytes - 1;
        if (listener.opened && (isLine || !input.startsWith("PROXY"))) {
            assertEquals(input.substring(headerBytes), passed);
        }
    }

    private static void check(ProxyConfig proxies, byte[] data) {
        Outcome whole = outcome(proxies, data, Math.max(1, data.length));
        Outcome pieces = outcome(proxies, data, PIECE_BYTES);
        if (!whole.closed && !pieces.closed) {
            assertEquals(whole.opened, pieces.opened);
            assertEquals(whole.who, pieces.who);
            assertArrayEquals(whole.rest, pieces.rest);
        }
        if (whole.opened) {
            int from = data.length - whole.rest.length;
            assertArrayEquals(Arrays.copyOfRange(data, from, data.length), whole.rest);
        }
    }

    private static Outcome outcome(ProxyConfig proxies, byte[] data, int pieceBytes) {
        LongAdder refusals = new LongAdder();
        boolean[] opened = new boolean[1];
        EmbeddedChannel channel = new EmbeddedChannel();
        new ProxyGate("a", proxies, TIMEOUT_MILLIS, refusals).read(channel, () -> opened[0] = true);
        for (int from = 0; from < data.length && channel.isOpen(); from += pieceBytes) {
            int to = Math.min(data.length, from + pieceBytes);
            channel.writeInbound(Unpooled.copiedBuffer(data, from, to - from));
        }
        boolean closed = !channel.isOpen();
        ByteBuf rest = Unpooled.buffer();
        for (ByteBuf each = channel.readInbound(); each != null; each = channel.readInbound()) {
            rest.writeBytes(each);
            each.release();
        }
        Outcome outcome =
                new Outcome(
                        opened[0],
                        closed,
                        refusals.sum(),
                        ClientAddress.text(channel),
                        Arrays.copyOf(rest.array(), rest.readableBytes()));
        if (closed) {
            assertEquals(1, outcome.refused);
            assertEquals(0, outcome.rest.length);
        }
        channel.finishAndReleaseAll();
        return outcome;
    }
}
