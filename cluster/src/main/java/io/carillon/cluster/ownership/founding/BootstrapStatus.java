package io.carillon.cluster.ownership.founding;

import io.carillon.cluster.Voter;
import org.jspecify.annotations.Nullable;

/**
 * The bootstrap status that a node tells all others. Each is true for ever, but for one that says
 * there is no bootstrap record; so they may be lost, late, doubled and out of order.
 *
 * @param bootstrapRecord the one that the node has on disk, or null
 * @param founded whether the node knows that all founders have it
 * @param hasData without a bootstrap record: whether the node stored something when it ran alone,
 *     which is what the cluster begins with
 */
public record BootstrapStatus(
        Voter from, @Nullable BootstrapRecord bootstrapRecord, boolean founded, boolean hasData) {

    /** That of a node with a bootstrap record, or with nothing. */
    public BootstrapStatus(Voter from, @Nullable BootstrapRecord bootstrapRecord, boolean founded) {
        this(from, bootstrapRecord, founded, false);
    }
}
