package io.carillon.cluster.ownership.founding;

import org.jspecify.annotations.Nullable;

/** Stores a node's bootstrap record. Not thread-safe; may block on the disk. */
public interface BootstrapStore {

    /** The stored status, or null. */
    @Nullable BootstrapStatus held();

    /** Stores the status, which is durable when this returns. */
    void hold(BootstrapStatus status);
}
