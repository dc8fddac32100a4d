package io.carillon.cluster.ownership.founding;

import org.jspecify.annotations.Nullable;

/** Keeps a node's bootstrap record. One thread; may block for the disk. */
public interface BootstrapStore {

    /** What was kept last, or null. */
    @Nullable BootstrapStatus held();

    /** Keeps it; durable on return. */
    void hold(BootstrapStatus status);
}
