package io.carillon.cluster.membership;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import io.carillon.loop.Loop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the master's address, which Hazelcast 5.7 clears if a join completes just as its attempt
 * times out. Such a member stays listed but rejects the partition table, so the shared maps hang on
 * all nodes. Uses Hazelcast's internals.
 */
final class ForgottenMaster {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.cluster.membership");
    private static final long CHECK_MILLIS = 500;

    private final Loop loop;
    private final Node node;

    private ForgottenMaster(Loop loop, Node node) {
        this.loop = loop;
        this.node = node;
    }

    /** Checks until the member stops, because every merge is another join. Any thread. */
    static void watch(Loop loop, HazelcastInstance hazelcast) {
        loop.offer(
                new ForgottenMaster(loop, ((HazelcastInstanceProxy) hazelcast).getOriginal().node)
                        ::check);
    }

    private void check() {
        if (!node.isRunning()) {
            return;
        }
        if (isForgotten()) {
            Thread.ofPlatform().daemon().name("cluster-rejoin").start(this::restore);
        } else {
            checkLater();
        }
    }

    private void checkLater() {
        loop.schedule(CHECK_MILLIS, this::check);
    }

    private boolean isForgotten() {
        return node.clusterService.isJoined() && node.clusterService.getMasterAddress() == null;
    }

    /** Blocks. The oldest member is the master; Hazelcast validates that under its lock. */
    private void restore() {
        try {
            Member oldest = node.clusterService.getMembers().iterator().next();
            if (isForgotten()) {
                node.clusterService.handleMastershipClaim(oldest.getAddress(), oldest.getUuid());
            }
        } catch (RuntimeException e) {
            LOG.debug("the member list changed while its master was being restored", e);
        } finally {
            loop.offer(this::checkLater);
        }
    }
}
