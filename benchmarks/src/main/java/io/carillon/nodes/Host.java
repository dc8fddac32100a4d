package io.carillon.nodes;

import java.util.List;

/**
 * The place where a node runs.
 *
 * @param address at which all of its listeners are, but for its cluster member's
 * @param member where that listens, with a port
 * @param prefix what a command there begins with; empty for this machine's own network
 */
public record Host(String address, String member, List<String> prefix) {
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
        return new Host(address, "127.0.0.1:" + FreePorts.next(), List.of());
    }
}
