package io.carillon.budget;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * The disk limits for the queues and streams of one shard. If one replica's volume is smaller or
 * fuller than those of a quorum, it fills up instead of causing deletions. Only a configured budget
 * applies without a quorum.
 */
public final class ShardBudget {
    private static final Comparator<Outlook> BY_FILL = Comparator.comparingDouble(Outlook::fill);

    private final List<Allocation> volumes;
    private final List<Allocation> configured;
    private final int replicas;
    private final List<ShardUsage> cluster;

    /** Replicas without a volume in the list count as having space. */
    ShardBudget(List<Allocation> volumes, int replicas, List<ShardUsage> cluster) {
        this.volumes = volumes;
        this.configured =
                volumes.stream()
                        .filter(each -> each.volume.configured())
                        .map(Allocation::ignoringFreeSpace)
                        .toList();
        this.replicas = replicas;
        this.cluster = cluster;
    }

    /** For an unprotected queue that the shard has reported by itself; in stored bytes. */
    public Outlook ofQueue(Debt queue) {
        return decide(volume -> volume.ofQueue(queue.onDisk()));
    }

    public Outlook ofProtectedQueues() {
        return decide(Allocation::ofProtectedQueues);
    }

    /** Returns the whole size on disk that an abandoned queue may keep. */
    public long abandonedLimit() {
        return decide(volume -> new Outlook(1, volume.abandonedLimit(), 0)).limitBytes();
    }

    public Outlook ofStream(long key) {
        if (volumes.stream().noneMatch(Allocation::isExceeded)) {
            return Outlook.SAFE;
        }
        long total = DiskBudget.bytes(cluster, debt -> debt.isOfStream(key));
        return decide(volume -> volume.ofStream(key, total));
    }

    /** How many replicas may lack space while a quorum has it. */
    static int minority(int replicas) {
        return Math.max(0, replicas - 1) / 2;
    }

    private Outlook decide(Function<Allocation, Outlook> outlook) {
        Outlook ofQuorum =
                volumes.stream()
                        .map(outlook)
                        .sorted(BY_FILL.reversed())
                        .skip(minority(replicas))
                        .findFirst()
                        .orElse(Outlook.SAFE);
        return configured.stream()
                .map(outlook)
                .filter(each -> each.fill() > ofQuorum.fill())
                .max(BY_FILL)
                .orElse(ofQuorum);
    }
}
