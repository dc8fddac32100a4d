package io.carillon.compare;

import java.util.Locale;

/** A group of loads that share a table. */
enum Section {
    FLEET("Device fleet, one node"),
    FLEET_CLUSTER("Device fleet, three nodes"),
    STANDALONE("Device fleet with one backend, one node"),
    REPLICATED("Device fleet with one backend, three nodes"),
    QUORUM("Device fleet with one backend, acknowledged after a quorum's fsync"),
    TRANSIENT("Messages to connected subscribers"),
    LATENCY("Latency at a fixed rate"),
    DURABLE("Messages on disk"),
    CONNECTIONS("Connections"),
    TLS("The same over TLS"),
    CLUSTER("Three nodes, each publisher at another one than its subscriber");

    private final String title;

    Section(String title) {
        this.title = title;
    }

    boolean isClustered() {
        return this == CLUSTER || this == FLEET_CLUSTER || this == REPLICATED || this == QUORUM;
    }

    /** Its name for {@code --scenarios}. */
    String group() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String title() {
        return title;
    }
}
