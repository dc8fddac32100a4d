package io.carillon.net.listen;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.config.address.Network;
import io.carillon.config.listener.ForwardingConfig;
import io.carillon.net.listen.websocket.ForwardedClients;
import io.carillon.net.listen.websocket.WebSocketGate;
import io.carillon.testing.Cost;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Any bytes to a WebSocket listener. Before the upgrade, none reach MQTT. After it, the frames'
 * payloads do, however they are split. An input's first byte selects the phase, or makes the rest
 * the value of a reverse proxy's header.
 */
class WebSocketFuzzTest {
    private static final int PIECE_BYTES = 7;
    private static final byte FRAMES = 1;
    private static final byte FORWARDED = 2;
    private static final InetSocketAddress PROXY =
            new InetSocketAddress(InetAddress.ofLiteral("10.0.0.1"), 0);
    private static final String REQUEST =
            """
            GET /mqtt HTTP/1.1\r
            Host: h\r
            Upgrade: websocket\r
            Connection: Upgrade\r
            Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r
            Sec-WebSocket-Version: 13\r
            Sec-WebSocket-Protocol: mqtt\r
            \r
            """;

    private record Outcome(boolean closed, byte[] bytes) {}

    static Stream<Arguments> inputs() {
        HexFormat hex = HexFormat.of();
        String mask = "00000000";
        return Stream.of(
                        ("\0" + REQUEST + "more").getBytes(US_ASCII),
                        ("\0" + REQUEST.replace("mqtt HTTP", "x HTTP")).getBytes(US_ASCII),
                        "\0POST /mqtt HTTP/1.1\r\nContent-Length: 99999\r\n\r\n".getBytes(US_ASCII),
                        "\002192.0.2.1:80, [::1]:5, 10.0.0.2".getBytes(US_ASCII),
                        "\002for=192.0.2.1;by=\"a,\\\"b\", For=\"[2001:db8::1]:5\", for=10.0.0.2"
                                .getBytes(US_ASCII),
                        "\002for=\"unclosed\\".getBytes(US_ASCII),
                        hex.parseHex("01" + "0281" + mask + "61" + "8082" + mask + "6263"),
                        hex.parseHex("01" + "8980" + mask + "8880" + mask),
                        hex.parseHex("01" + "8181" + mask + "61"),
                        hex.parseHex("01" + "82ff7fffffffffffffff" + mask))
                .map(each -> Arguments.of((Object) each));
    }

    @MethodSource("inputs")
    @FuzzTest
    void anyBytes(byte[] data) {
        if (data.length > 0) {
            byte[] bytes = Arrays.copyOfRange(data, 1, data.length);
            if (data[0] == FORWARDED) {
                Cost.check(data.length, () -> forwarded(new String(bytes, ISO_8859_1)));
            } else {
                Cost.check(data.length, () -> read(data[0] == FRAMES, bytes));
            }
        }
    }

    /** Whatever a client wrote, it cannot hide the hop that a proxy appended. */
    private static void forwarded(String value) {
        for (ForwardingConfig.Header header : ForwardingConfig.Header.values()) {
            String hop =
                    header == ForwardingConfig.Header.FORWARDED
                            ? ", proto=ws;for=\"%s:5\""
                            : ", %s";
            InetSocketAddress client = client(header, PROXY, value);
            assertFalse(client.isUnresolved());
            assertEquals(client, client(header, PROXY, value + hop.formatted("10.0.0.1")));
            InetSocketAddress outside = client(header, PROXY, value + hop.formatted("192.0.2.7"));
            assertEquals("192.0.2.7", outside.getHostString());
            assertEquals(outside, client(header, outside, value));
        }
    }

    private static InetSocketAddress client(
            ForwardingConfig.Header header, InetSocketAddress peer, String value) {
        HttpHeaders headers =
                DefaultHttpHeadersFactory.headersFactory().withValidation(false).newHeaders();
        headers.add(
                header == ForwardingConfig.Header.FORWARDED ? "Forwarded" : "X-Forwarded-For",
                value);
        ForwardingConfig config =
                new ForwardingConfig(List.of(Network.parse("10.0.0.0/8")), header);
        return (InetSocketAddress) new ForwardedClients(config).client(peer, headers);
    }

    private static void read(boolean frames, byte[] bytes) {
        Outcome whole = outcome(frames, bytes, Math.max(1, bytes.length));
        if (!frames) {
            assertEquals(0, whole.bytes.length);
            return;
        }
        Outcome pieces = outcome(true, bytes, PIECE_BYTES);
        assertEquals(whole.closed, pieces.closed);
        assertArrayEquals(whole.bytes, pieces.bytes);
        assertTrue(whole.bytes.length <= bytes.length);
    }

    private static Outcome outcome(boolean open, byte[] bytes, int pieceBytes) {
        Top top = new Top();
        EmbeddedChannel channel =
                new EmbeddedChannel(
                        new HttpServerCodec(),
                        new HttpObjectAggregator(1 << 10, true),
                        new WebSocketGate(List.of("/mqtt"), new LongAdder(), (_, _) -> true),
                        top);
        if (open) {
            channel.writeInbound(Unpooled.copiedBuffer(REQUEST, US_ASCII));
        }
        for (int from = 0; from < bytes.length && channel.isOpen(); from += pieceBytes) {
            int to = Math.min(bytes.length, from + pieceBytes);
            channel.writeInbound(Unpooled.copiedBuffer(bytes, from, to - from));
        }
        Outcome outcome = new Outcome(!channel.isOpen(), top.taken.toByteArray());
        channel.finishAndReleaseAll();
        return outcome;
    }

    /** Replaces the MQTT connection, and collects its bytes. */
    private static final class Top extends ChannelInboundHandlerAdapter {
        final ByteArrayOutputStream taken = new ByteArrayOutputStream();

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            taken.writeBytes(ByteBufUtil.getBytes(bytes));
            bytes.release();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (!(cause instanceof DecoderException)) {
                context.fireExceptionCaught(cause);
            }
        }
    }
}
