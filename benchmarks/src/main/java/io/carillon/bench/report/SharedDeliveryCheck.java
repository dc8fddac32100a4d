package io.carillon.bench.report;

import java.util.Arrays;

/**
 * Checks the deliveries to one member of a shared group: its sequence numbers must ascend. Only the
 * whole group can tell losses and duplicates, so the first member reports those for all.
 */
public final class SharedDeliveryCheck implements DeliveryCheck {
    private final GroupSequenceTracker[] group;
    private final boolean speaks;

    /** The highest number received from each publisher. */
    private final long[] last;

    private long reordered;

    private SharedDeliveryCheck(GroupSequenceTracker[] group, boolean speaks) {
        this.group = group;
        this.speaks = speaks;
        this.last = new long[group.length];
        Arrays.fill(last, -1);
    }

    /**
     * The first member of a new group.
     *
     * @param span see {@link GroupSequenceTracker#GroupSequenceTracker}
     */
    public static SharedDeliveryCheck first(int publishers, int span) {
        GroupSequenceTracker[] group = new GroupSequenceTracker[publishers];
        Arrays.setAll(group, _ -> new GroupSequenceTracker(span));
        return new SharedDeliveryCheck(group, true);
    }

    /** Another member of this group, for the same thread. */
    public SharedDeliveryCheck next() {
        return new SharedDeliveryCheck(group, false);
    }

    @Override
    public void receive(int publisher, long number) {
        boolean fresh = group[publisher].receive(number);
        if (number > last[publisher]) {
            last[publisher] = number;
        } else if (fresh) {
            reordered++;
        }
    }

    @Override
    public int publishers() {
        return group.length;
    }

    @Override
    public long lost(int publisher, long sent) {
        return speaks ? group[publisher].lost(sent) : 0;
    }

    @Override
    public long doubled() {
        return speaks ? Arrays.stream(group).mapToLong(GroupSequenceTracker::doubled).sum() : 0;
    }

    @Override
    public long reordered() {
        return reordered;
    }
}
