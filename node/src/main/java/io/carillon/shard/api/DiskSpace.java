package io.carillon.shard.api;

import io.carillon.budget.DiskBudget;
import io.carillon.session.PublishOutcome;
import io.carillon.session.PublishOutcome.Reason;
import java.util.BitSet;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether queues and retained messages may grow: not while a disk that holds their shard is
 * nearly full. Whatever makes them smaller goes on. Any thread.
 */
public final class DiskSpace {
    private final DiskBudget budget = new DiskBudget();
    private volatile boolean hasRoom = true;
    private volatile FullElsewhere fullElsewhere = new FullElsewhere(new BitSet(), "");

    /** Shards that may not grow, and the nodes whose disks are the reason. */
    private record FullElsewhere(BitSet shards, String nodes) {}

    public DiskBudget budget() {
        return budget;
    }

    /** Says whether this node's disk has room. */
    public void allowGrowth(boolean allowed) {
        hasRoom = allowed;
    }

    /** True if this node's disk has room. */
    public boolean hasRoom() {
        return hasRoom;
    }

    /**
     * Names the shards that have a replica on another node's full disk. All others may grow.
     *
     * @param shards never changed afterwards
     * @param nodes the names of those nodes
     */
    public void stopGrowth(BitSet shards, Collection<String> nodes) {
        fullElsewhere =
                new FullElsewhere(shards, String.join(", ", nodes.stream().sorted().toList()));
    }

    public boolean mayGrow(int shard) {
        return hasRoom && !fullElsewhere.shards().get(shard);
    }

    /** Why the shard may not grow; null if it may. */
    public @Nullable PublishOutcome rejection(int shard) {
        String disk = mayGrow(shard) ? null : fullDisk();
        return disk == null ? null : Reason.DISK_FULL.because(disk);
    }

    /** The disk that keeps some shard from growing, for people; null if all may grow. */
    public @Nullable String fullDisk() {
        FullElsewhere elsewhere = fullElsewhere;
        if (!hasRoom) {
            return "the disk of this node has less free space than storage.diskFreeMin";
        }
        return elsewhere.shards().isEmpty()
                ? null
                : "the disk of node "
                        + elsewhere.nodes()
                        + " has less free space than storage.diskFreeMin";
    }
}
