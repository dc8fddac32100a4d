package io.carillon.shard.api;

import io.carillon.stream.StreamCatalog;
import java.util.function.BooleanSupplier;

/**
 * The opt-in features that the router and the shards implement.
 *
 * @param presence whether new connections of this node get events; depends on the feature level
 * @param level3 whether the formats of feature level 3 may be written and sent
 * @param reserveBytes {@code mqtt.queue.reserveBytes}
 */
public record ShardFeatures(
        DelaySettings delayed,
        BooleanSupplier presence,
        boolean sparkplug,
        SharedSettings shared,
        DeclaredQueues workQueues,
        BooleanSupplier level3,
        long reserveBytes,
        StreamCatalog streams,
        Provenance provenance) {
    public static final ShardFeatures NONE =
            new ShardFeatures(
                    DelaySettings.OFF, () -> false, false, SharedSettings.OFF, DeclaredQueues.of());

    /** At the latest feature level. */
    public ShardFeatures(
            DelaySettings delayed,
            BooleanSupplier presence,
            boolean sparkplug,
            SharedSettings shared,
            DeclaredQueues workQueues) {
        this(delayed, presence, sparkplug, shared, workQueues, () -> true);
    }

    /** With the default reserve. */
    public ShardFeatures(
            DelaySettings delayed,
            BooleanSupplier presence,
            boolean sparkplug,
            SharedSettings shared,
            DeclaredQueues workQueues,
            BooleanSupplier level3) {
        this(delayed, presence, sparkplug, shared, workQueues, level3, 1L << 30);
    }

    /** Without streams or provenance. */
    public ShardFeatures(
            DelaySettings delayed,
            BooleanSupplier presence,
            boolean sparkplug,
            SharedSettings shared,
            DeclaredQueues workQueues,
            BooleanSupplier level3,
            long reserveBytes) {
        this(
                delayed,
                presence,
                sparkplug,
                shared,
                workQueues,
                level3,
                reserveBytes,
                StreamCatalog.of(),
                Provenance.OFF);
    }

    public ShardFeatures withStreams(StreamCatalog catalog) {
        return new ShardFeatures(
                delayed,
                presence,
                sparkplug,
                shared,
                workQueues,
                level3,
                reserveBytes,
                catalog,
                provenance);
    }

    public ShardFeatures withProvenance(Provenance stamps) {
        return new ShardFeatures(
                delayed,
                presence,
                sparkplug,
                shared,
                workQueues,
                level3,
                reserveBytes,
                streams,
                stamps);
    }

    public boolean atLevel3() {
        return level3.getAsBoolean();
    }
}
