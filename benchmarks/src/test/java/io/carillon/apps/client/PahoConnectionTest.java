package io.carillon.apps.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PahoConnectionTest implements Connection.Listener {
    private static final int TIMEOUT_MILLIS = 20_000;
    private static final int CONNECT = 0x10;
    private static final byte[] CONNACK = {0x20, 2, 0, 0};
    private static final byte[] PUBLISH_AT_QOS_1 = {0x32, 6, 0, 1, 't', 0, 7, 'x'};

    private final CompletableFuture<Runnable> acknowledgement = new CompletableFuture<>();
    private final CompletableFuture<Throwable> lost = new CompletableFuture<>();
    private final CompletableFuture<Boolean> open = new CompletableFuture<>();

    @Test
    void reconnectsAlthoughAMessageWasAcknowledgedWhileOffline() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(TIMEOUT_MILLIS);
            var address = (InetSocketAddress) server.getLocalSocketAddress();
            var connection =
                    new PahoConnection(
                            new Connection.Settings("worker", () -> address, false, true, null, 0),
                            this);
            connection.connect();
            try (Socket first = acceptConnect(server)) {
                open.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
                first.getOutputStream().write(PUBLISH_AT_QOS_1);
                acknowledgement.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            }
            lost.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            acknowledgement.join().run();

            acceptConnect(server).close();
            connection.close(true).handle((_, _) -> this).join();
        }
    }

    private static Socket acceptConnect(ServerSocket server) throws IOException {
        Socket socket = server.accept();
        socket.setSoTimeout(TIMEOUT_MILLIS);
        assertEquals(CONNECT, socket.getInputStream().read());
        socket.getInputStream().skipNBytes(socket.getInputStream().read());
        socket.getOutputStream().write(CONNACK);
        return socket;
    }

    @Override
    public void connected(boolean sessionPresent) {
        open.complete(sessionPresent);
    }

    @Override
    public boolean disconnected(Throwable cause) {
        return lost.complete(cause);
    }

    @Override
    public void received(Message message, Runnable acknowledge) {
        acknowledgement.complete(acknowledge);
    }
}
