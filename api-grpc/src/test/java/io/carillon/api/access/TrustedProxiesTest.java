package io.carillon.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.Metadata;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TrustedProxiesTest {
    private final TrustedProxies proxies = new TrustedProxies(InetAddress::isSiteLocalAddress);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "192.0.2.9 | 192.0.2.1 | 192.0.2.9",
                "10.0.0.1 | 192.0.2.1, 192.0.2.2, 10.0.0.2 | 192.0.2.2",
                "10.0.0.1 | 192.0.2.1;192.0.2.2:443 | 192.0.2.2",
                "10.0.0.1 | [2001:db8::1]:443 | 2001:db8::1",
                "10.0.0.1 | 2001:db8::1 | 2001:db8::1",
                "10.0.0.1 | 192.0.2.1, unknown | 10.0.0.1",
                "10.0.0.1 | 192.0.2.1, | 10.0.0.1",
                "10.0.0.1 | 192.0.2.256 | 10.0.0.1"
            })
    void theClientIsTheNearestUntrustedHop(String peer, String headerLines, String client) {
        Metadata headers = new Metadata();
        for (String line : headerLines.split(";")) {
            headers.put(TrustedProxies.FORWARDED_FOR, line);
        }
        assertEquals(
                InetAddress.ofLiteral(client),
                proxies.client(new InetSocketAddress(peer, 1), headers).getAddress());
    }
}
