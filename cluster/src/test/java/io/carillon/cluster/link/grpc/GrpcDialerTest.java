package io.carillon.cluster.link.grpc;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

final class GrpcDialerTest {
    @Test
    void onlyARefusalShowsThatAProcessHasExited() throws IOException {
        InetAddress host = InetAddress.getLoopbackAddress();
        try (ServerSocket hung = new ServerSocket(0, 1, host);
                Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(host, 0));
            assertTrue(
                    GrpcDialer.isRefused(new InetSocketAddress(host, notListening.getLocalPort())));
            // The last probe finds the backlog full and times out.
            for (int i = 0; i < 3; i++) {
                assertFalse(GrpcDialer.isRefused(new InetSocketAddress(host, hung.getLocalPort())));
            }
        }
    }
}
