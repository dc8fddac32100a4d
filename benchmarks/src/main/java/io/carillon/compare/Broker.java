package io.carillon.compare;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/**
 * A broker that the comparison can start.
 *
 * @param storage what it keeps on disk, and when it acknowledges
 * @param port of its plain listener on 127.0.0.1
 * @param tlsPort of its TLS listener, if it has one
 * @param folder in which it is started, which holds its configuration
 * @param configuration the files in that folder that say how it is configured
 * @param nodes the same broker as a cluster; empty if it has none
 * @param queuesOnly true if it is there to show what queues on disk cost, and for nothing else
 */
record Broker(
        String name,
        String version,
        String storage,
        int port,
        OptionalInt tlsPort,
        Path folder,
        List<String> configuration,
        List<String> command,
        List<Broker> nodes,
        boolean queuesOnly) {

    /** It gets that part of a load's messages: each of them waits for the disk. */
    private static final int QUEUES_ONLY_PART = 100;

    Broker(
            String name,
            String version,
            String storage,
            BrokerFolder folder,
            String configuration,
            List<String> command) {
        this(
                name,
                version,
                storage,
                folder.port(),
                OptionalInt.of(folder.tlsPort()),
                folder.path(),
                List.of(configuration),
                command,
                List.of(),
                false);
    }

    Broker withNodes(List<Broker> cluster) {
        return new Broker(
                name,
                version,
                storage,
                port,
                tlsPort,
                folder,
                configuration,
                command,
                cluster,
                queuesOnly);
    }

    Broker forQueuesOnly() {
        return new Broker(
                name, version, storage, port, tlsPort, folder, configuration, command, nodes, true);
    }

    boolean takes(LoadCase load) {
        if (load.section() == Section.CLUSTER) {
            return !nodes.isEmpty();
        }
        return !queuesOnly || load.figures().contains(Figure.ENQUEUED);
    }

    /** The load as this broker gets it. */
    LoadCase share(LoadCase load) {
        return queuesOnly ? load.shortened(QUEUES_ONLY_PART) : load;
    }
}
