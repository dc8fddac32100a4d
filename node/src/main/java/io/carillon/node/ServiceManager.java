package io.carillon.node;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells systemd that the node serves, where a unit of {@code Type=notify} waits for that. */
final class ServiceManager {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node");

    private ServiceManager() {}

    /** By systemd's own program: Java has no datagram sockets of the Unix domain. */
    static void notifyReady() {
        if (System.getenv("NOTIFY_SOCKET") == null) {
            return;
        }
        try {
            new ProcessBuilder("systemd-notify", "--ready").inheritIO().start();
        } catch (IOException e) {
            LOG.warn(
                    "cannot notify systemd that the node is ready: {}; set Type=exec in the unit",
                    e.getMessage());
        }
    }
}
