package io.carillon.config.address;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.api.Refused;
import io.carillon.api.server.ConnectionFilter;
import io.carillon.api.v1.ListClientsRequest;
import io.carillon.testing.Cost;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Any text parses as a network with one canonical form, or is refused with an error that quotes it.
 * The filter of a client list has its own parser, which must select the same addresses.
 */
class NetworkFuzzTest {

    static Stream<Arguments> networks() {
        return Stream.of(
                        "10.0.0.0/8",
                        "192.0.2.1",
                        "2001:db8::/33",
                        "::ffff:1.2.3.4",
                        "10.1",
                        "0.0.0.0/0",
                        "fd00::/8",
                        "fe80::1%lo/3")
                .map(text -> Arguments.of((Object) text.getBytes(UTF_8)));
    }

    @MethodSource("networks")
    @FuzzTest
    void anyNetwork(byte[] data) throws UnknownHostException {
        Cost.check(data.length, () -> read(new String(data, UTF_8)));
    }

    private static void read(String text) throws UnknownHostException {
        ConnectionFilter filter = filter(text);
        Network network;
        try {
            network = Network.parse(text);
        } catch (IllegalArgumentException e) {
            assertTrue(e.getMessage().startsWith(text), e.getMessage());
            return;
        }
        assertTrue(network.has(network.address()), text);
        assertEquals(network, Network.parse(network.toString()));
        // Netty reads the deprecated form ::1.2.3.4 as IPv4, and the JDK as IPv6.
        if (filter != null && !(text.contains(":") && text.contains("."))) {
            compare(network, filter);
        }
    }

    private static @Nullable ConnectionFilter filter(String text) {
        try {
            return new ConnectionFilter(ListClientsRequest.newBuilder().setNetwork(text).build());
        } catch (Refused e) {
            assertTrue(e.getMessage().endsWith(text), e.getMessage());
            return null;
        }
    }

    /** Tries each address that differs from the network's first in one bit. */
    private static void compare(Network network, ConnectionFilter filter)
            throws UnknownHostException {
        int bits = network.address().getAddress().length * Byte.SIZE;
        for (int bit = 0; bit < bits; bit++) {
            byte[] bytes = network.address().getAddress();
            bytes[bit / Byte.SIZE] ^= (byte) (0x80 >> bit % Byte.SIZE);
            InetAddress address = InetAddress.getByAddress(bytes);
            String client = NetUtil.toSocketAddressString(new InetSocketAddress(address, 5));
            assertEquals(network.has(address), filter.testAddress(() -> client), client);
        }
    }
}
