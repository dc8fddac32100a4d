package io.carillon.check.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.testing.cluster.Loopback;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class LinkProxiesTest {
    @Test
    void bothDirectionsAreDelayedAndACloseIsForwarded() throws IOException {
        InetAddress host = InetAddress.getByName(Loopback.host().address());
        try (LinkProxies proxies = new LinkProxies();
                ServerSocket server = new ServerSocket(0, 0, host);
                Socket client =
                        new Socket(
                                host,
                                proxies.listen(
                                        new InetSocketAddress(host, server.getLocalPort())))) {
            proxies.delay(50);
            long sent = System.nanoTime();
            client.getOutputStream().write(7);
            try (Socket accepted = server.accept()) {
                accepted.getOutputStream().write(accepted.getInputStream().read());
            }
            assertEquals(7, client.getInputStream().read());
            assertTrue(System.nanoTime() - sent >= 100_000_000);
            assertEquals(-1, client.getInputStream().read());
        }
    }
}
