package io.carillon.api.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.testing.Cost;
import io.grpc.Metadata;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Any X-Forwarded-For header yields an address, and cannot override what a proxy appended. */
final class ForwardedForFuzzTest {
    private static final TrustedProxies PROXIES =
            new TrustedProxies(InetAddress::isLoopbackAddress);
    private static final InetSocketAddress PROXY =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    static Stream<byte[]> headers() {
        return Stream.of("192.0.2.1:80, [::1]:5, 127.0.0.2", "unknown,2001:db8::1")
                .map(text -> text.getBytes(UTF_8));
    }

    @MethodSource("headers")
    @FuzzTest
    void anyHeader(byte[] data) {
        String header = new String(data, UTF_8);
        Cost.check(
                data.length,
                () -> {
                    assertFalse(client(header).isUnresolved());
                    assertEquals("192.0.2.7", client(header + ", 192.0.2.7").getHostString());
                });
    }

    private static InetSocketAddress client(String header) {
        Metadata headers = new Metadata();
        headers.put(TrustedProxies.FORWARDED_FOR, header);
        return PROXIES.client(PROXY, headers);
    }
}
