package io.carillon.config.node;

/** When the log is synced to disk, which determines what an acknowledgement guarantees. */
public sealed interface Fsync {
    /** Before each acknowledgement, so acknowledged messages survive a power loss. */
    record Always() implements Fsync {}

    /** At an interval. A power loss may lose what was acknowledged since the last sync. */
    record Every(long intervalMillis) implements Fsync {}

    /** When the operating system decides. Data survives only a crash of the process. */
    record Os() implements Fsync {}
}
