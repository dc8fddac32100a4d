package io.carillon.nodes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The place where a node runs.
 *
 * @param address at which all of its listeners are, but for its cluster member's
 * @param member where that listens, with a port
 * @param prefix what a command there begins with; empty for this machine's own network
 */
public record Host(String address, String member, List<String> prefix) {
    /** Below those that the system gives to outgoing connections. */
    private static final int MEMBER_PORT_MIN = 12_000;

    private static final int MEMBER_PORTS = 18_000;

    /** Far from those of a run that was started just before this one. */
    private static final AtomicInteger NEXT =
            new AtomicInteger((int) (ProcessHandle.current().pid() * 31 % MEMBER_PORTS));

    public Host {
        prefix = List.copyOf(prefix);
    }

    /** At which only programs of this host reach it: a network of its own has a loopback, too. */
    String loopback() {
        return prefix.isEmpty() ? address : "127.0.0.1";
    }

    /**
     * Addresses of the loopback interface: all of 127.0.0.0/8 is there, and at addresses of one's
     * own all ports are free. Members take no address that is not listed at an interface.
     */
    public static Host loopback(int number) {
        long pid = ProcessHandle.current().pid();
        String address = "127.%d.%d.%d".formatted(1 + (pid >> 8) % 254, pid & 255, number);
        return new Host(address, "127.0.0.1:" + freePort(), List.of());
    }

    /** One that nobody listens at, and never the same twice. */
    private static int freePort() {
        int port;
        do {
            port = MEMBER_PORT_MIN + NEXT.getAndIncrement() % MEMBER_PORTS;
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
