package io.carillon.cluster.membership;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.internal.partition.impl.MigrationManager;
import io.carillon.loop.Loop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a member join anew when Hazelcast has begun to move one of its partitions and never ends.
 *
 * <p>Hazelcast 5.7 does not give back the permit of a promotion that fails, as one does that meets
 * an unfinished migration. It then repeats the promotion for ever: the partitions have no owner,
 * and the member merges with no other. On the loop; what it looks at is inner to Hazelcast.
 */
final class StuckMigrations {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.cluster.membership");
    private static final long LOOK_MILLIS = 1_000;

    /** Looks are counted, not seconds: a process that stood still was not stuck meanwhile. */
    private static final int LOOKS_MAX = 8;

    private final Loop loop;
    private final Members members;
    private final Node node;
    private final InternalPartitionServiceImpl partitions;
    private long tableStamp;
    private int looksWithoutProgress;

    private StuckMigrations(Loop loop, Members members, Node node) {
        this.loop = loop;
        this.members = members;
        this.node = node;
        this.partitions = node.partitionService;
    }

    /** Begins to look, until the member has ended. Any thread. */
    static void watch(Loop loop, Members members, HazelcastInstance hazelcast) {
        Node node = ((HazelcastInstanceProxy) hazelcast).getOriginal().node;
        loop.offer(new StuckMigrations(loop, members, node)::look);
    }

    private void look() {
        if (!node.isRunning()) {
            return;
        }
        long stamp = partitions.getPartitionStateStamp();
        looksWithoutProgress = stamp == tableStamp && isMoving() ? looksWithoutProgress + 1 : 0;
        tableStamp = stamp;
        if (looksWithoutProgress < LOOKS_MAX) {
            loop.schedule(LOOK_MILLIS, this::look);
        } else {
            looksWithoutProgress = 0;
            Thread.ofPlatform().daemon().name("cluster-rejoin").start(this::rejoin);
        }
    }

    /** In a majority a migration may wait for another node, so only promotions count there. */
    private boolean isMoving() {
        return isPromoting() || (!members.hasMajority() && partitions.hasOnGoingMigrationLocal());
    }

    /** There is no way to see the permit but to take it. Who finds it taken tries again. */
    private boolean isPromoting() {
        MigrationManager migrations = partitions.getMigrationManager();
        if (!migrations.acquirePromotionPermit()) {
            return true;
        }
        migrations.releasePromotionPermit();
        return false;
    }

    /** Hazelcast's own merge forgets all about the partitions, except the permit. Blocks. */
    private void rejoin() {
        LOG.warn(
                "a Hazelcast partition migration is stuck; this node is leaving and rejoining the cluster to"
                        + " recover");
        try {
            node.hazelcastInstance.getLifecycleService().runUnderLifecycleLock(this::merge);
        } finally {
            partitions.getMigrationManager().releasePromotionPermit();
            loop.offer(this::look);
        }
    }

    /** With whomever it finds. A merge would start a member again that has ended. */
    private void merge() {
        if (node.isRunning()) {
            node.getClusterService().merge(null);
        }
    }
}
