package io.carillon.testing.cluster;

import java.util.List;

/**
 * A host on which a node may run.
 *
 * @param address an IPv4 address that no other node has
 * @param member where its cluster member listens, HOST:PORT
 * @param prefix the command prefix that starts a program there
 */
public record Host(String address, String member, List<String> prefix) {
    /**
     * An address that only this host's programs can reach. A network namespace has its own
     * loopback.
     */
    String loopback() {
        return isLoopback() ? address : "127.0.0.1";
    }

    boolean isLoopback() {
        return address.startsWith("127.");
    }
}
