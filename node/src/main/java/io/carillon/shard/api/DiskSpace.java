package io.carillon.shard.api;

import io.carillon.budget.DiskBudget;
import io.carillon.session.PublishOutcome;
import io.carillon.session.PublishOutcome.Reason;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a shard may store more: only while a quorum of its replicas has free space.
 * Consumers can always drain it. Any thread.
 */
public final class DiskSpace {
    private static final String SHORTAGE = " has less free space than storage.diskFreeMin";

    private static final String EXHAUSTED = ", because the broker is out of disk space for it";

    private final DiskBudget budget = new DiskBudget();
    private volatile boolean hasRoom = true;
    private volatile Peers peers = Peers.NONE;
    private volatile Runnable listener = () -> {};

    /**
     * The disks of the other nodes. Never modified.
     *
     * @param blocked the shards that lack a quorum with free space, whatever this node has
     * @param independent the shards that have such a quorum without this node
     * @param full the names of the nodes that are short of space
     */
    public record Peers(BitSet blocked, BitSet independent, List<String> full) {
        public static final Peers NONE = new Peers(new BitSet(), new BitSet(), List.of());
    }

    public DiskBudget budget() {
        return budget;
    }

    public void allowGrowth(boolean allowed) {
        if (hasRoom != allowed) {
            hasRoom = allowed;
            listener.run();
        }
    }

    /** Sets the one listener for changes of {@link #hasRoom}. */
    public void onChange(Runnable task) {
        listener = task;
    }

    public boolean hasRoom() {
        return hasRoom;
    }

    public void setPeers(Peers current) {
        peers = current;
    }

    public boolean mayGrow(int shard) {
        return hasRoom ? !peers.blocked().get(shard) : peers.independent().get(shard);
    }

    /** Why the shard may not grow; null if it may. */
    public @Nullable PublishOutcome rejection(int shard) {
        String disk = mayGrow(shard) ? null : fullDisk();
        return disk == null ? null : Reason.DISK_FULL.because(disk);
    }

    /** Completes the cause of a rejection that precedes a full disk, such as "a queue is full". */
    public static String exhausted(String what) {
        return what + EXHAUSTED;
    }

    /** Recognizes a {@link #rejection} of which only the reason string is left. */
    public static boolean isShortage(@Nullable String cause) {
        return cause != null && (cause.endsWith(SHORTAGE) || cause.endsWith(EXHAUSTED));
    }

    /** Names this disk if it is full, or those that block a shard; otherwise null. */
    public @Nullable String fullDisk() {
        Peers elsewhere = peers;
        if (!hasRoom) {
            return "the disk of this node" + SHORTAGE;
        }
        return elsewhere.blocked().isEmpty()
                ? null
                : "the disk of node " + String.join(", ", elsewhere.full()) + SHORTAGE;
    }
}
