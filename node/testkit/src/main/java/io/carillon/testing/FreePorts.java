package io.carillon.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/** Selects ports on 127.0.0.1 for programs that start later. */
public final class FreePorts {
    /** Below the ephemeral range, so that no outgoing connection takes a selected port. */
    private static final int PORT_MIN = 12_000;

    private static final int PORTS = 18_000;

    /** Starts far from the ports of concurrent runs. */
    private static final AtomicInteger NEXT =
            new AtomicInteger((int) (ProcessHandle.current().pid() * 997 % PORTS));

    private FreePorts() {}

    /** A port that is free now and was not returned before. */
    public static int next() {
        int port;
        do {
            port = PORT_MIN + NEXT.getAndIncrement() % PORTS;
        } while (!isFree(port));
        return port;
    }

    private static boolean isFree(int port) {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
