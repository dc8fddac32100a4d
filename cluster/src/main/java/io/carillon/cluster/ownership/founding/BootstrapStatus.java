package io.carillon.cluster.ownership.founding;

import io.carillon.cluster.Voter;
import org.jspecify.annotations.Nullable;

/**
 * The bootstrap status that a node sends to all others. Each stays true permanently, unless it
 * reports having no record. So they may be lost, delayed, duplicated and reordered.
 *
 * @param bootstrapRecord the one that the node has on disk, or null
 * @param founded whether the node knows that all founders have stored it
 * @param hasData if there is no record: whether the node has standalone data, with which the
 *     cluster will begin
 */
public record BootstrapStatus(
        Voter from, @Nullable BootstrapRecord bootstrapRecord, boolean founded, boolean hasData) {

    /** For a node that has a bootstrap record, or no standalone data. */
    public BootstrapStatus(Voter from, @Nullable BootstrapRecord bootstrapRecord, boolean founded) {
        this(from, bootstrapRecord, founded, false);
    }
}
