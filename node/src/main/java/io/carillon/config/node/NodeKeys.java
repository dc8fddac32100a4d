package io.carillon.config.node;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Problems;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Units;
import io.carillon.config.schema.Values;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The keys {@code node.*}: name, data, threads, and how the node stops. */
public final class NodeKeys {
    public static final KeyGroup KEYS = new KeyGroup();

    public static final Pattern NAME_FORM = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    public static final Key<String> NAME =
            KEYS.optional(
                    "node.name",
                    Types.text(
                            NAME_FORM,
                            "a node name: 1 to 63 letters, digits, '.', '_' or '-', the first a"
                                    + " letter or digit"),
                    "node-1",
                    "Name of this node; without it the name of the host");

    public static final Key<Path> DATA_DIR =
            KEYS.of(
                    "node.dataDir",
                    Types.PATH,
                    "./data",
                    "Folder of sessions, queues and retained messages; made if it isn't there");

    public static final Key<Long> SHUTDOWN_DELAY =
            KEYS.of(
                    "node.shutdownDelay",
                    Units.millis("0", "10m"),
                    "0",
                    "How long a node that stops or is drained lets clients in while load balancers"
                            + " notice that it is not ready; part of node.shutdownTimeout");

    public static final Key<Long> SHUTDOWN_TIMEOUT =
            KEYS.of(
                    "node.shutdownTimeout",
                    Units.millis("1s", "1h"),
                    "30s",
                    "Longest time from SIGTERM to the end of the process");

    public static final Key<Integer> EVENT_LOOPS =
            KEYS.of(
                    "node.eventLoops",
                    Types.integer(0, 1_024),
                    "0",
                    "Threads that serve connections; 0: one for each processor");

    public static final Key<IoTransport> IO =
            KEYS.of(
                    "node.io",
                    Types.choice(IoTransport.class),
                    "auto",
                    "How sockets of clients are served: auto (epoll, or nio without it), epoll,"
                            + " io_uring or nio");

    private NodeKeys() {}

    public static void check(Values values, Problems problems) {
        if (values.get(SHUTDOWN_DELAY) >= values.get(SHUTDOWN_TIMEOUT)) {
            problems.add(
                    values.origin(SHUTDOWN_DELAY.path()),
                    "node.shutdownDelay has to be shorter than node.shutdownTimeout, which ends"
                            + " the process");
        }
    }
}
