package io.carillon.nodes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/** Ports of 127.0.0.1 for programs that start later. */
public final class FreePorts {
    /** Below those that the system gives to connections, and to listeners that ask for any. */
    private static final int PORT_MIN = 12_000;

    private static final int PORTS = 18_000;

    /** Far from those of a run that was started just before this one. */
    private static final AtomicInteger NEXT =
            new AtomicInteger((int) (ProcessHandle.current().pid() * 31 % PORTS));

    private FreePorts() {}

    /** One that nobody listens at, and never the same twice. */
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
