package io.carillon.config.node;

/** The policy for forcing the log to disk; what an acknowledgement promises depends on it. */
public sealed interface Fsync {
    /** Before each acknowledgement: what was acknowledged survives a loss of power. */
    record Always() implements Fsync {}

    /** At an interval: a loss of power may take what was acknowledged since the last one. */
    record Every(long intervalMillis) implements Fsync {}

    /** At the operating system's discretion: survives a crash of the process only. */
    record Os() implements Fsync {}
}
