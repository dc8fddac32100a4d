package io.carillon.topic;

import io.carillon.mqtt.packet.Topic;

/**
 * The part of a filter's topics that a subscriber wants, chosen by topic hash, as for the queues of
 * a parallel sink. A publisher's node sends the other topics not at all.
 *
 * @param mask a bit for each wanted partition
 */
public record Partitions(int count, int mask) {
    public static final Partitions ALL = new Partitions(1, 1);

    private static final int TARGETS_MAX = 64;

    /** One of so many partitions. */
    public static Partitions one(int index, int count) {
        return count > Integer.SIZE ? ALL : new Partitions(count, 1 << index);
    }

    /** Must never change: the order of a sink's messages depends on it. */
    public static int indexOf(Topic topic, int count) {
        int hash = topic.name().hashCode() * 0x9E3779B9;
        return Math.floorMod(hash ^ hash >>> 16, count);
    }

    /** At least all that these targets want. */
    public static Partitions of(Targets targets) {
        if (targets.size() > TARGETS_MAX) {
            return ALL;
        }
        Partitions union = ALL;
        for (Target[] chunk : targets.chunks()) {
            for (Target target : chunk) {
                Partitions next = target.subscriber().partitions();
                if (next.isAll() || (!union.isAll() && next.count != union.count)) {
                    return ALL;
                }
                union = union.isAll() ? next : new Partitions(next.count, next.mask | union.mask);
            }
        }
        return union;
    }

    public boolean isAll() {
        return count == 1;
    }

    public boolean contains(Topic topic) {
        return isAll() || (mask >>> indexOf(topic, count) & 1) != 0;
    }
}
