package io.carillon.cluster.membership;

import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;

/**
 * Frees the partition table that Hazelcast 5.7 keeps for each departed member, in case its UUID
 * returns. A node gets a new UUID whenever it joins, so these copies would accumulate.
 */
final class DepartedMembers extends MembershipAdapter {
    private final Node node;

    DepartedMembers(HazelcastInstance hazelcast) {
        node = ((HazelcastInstanceProxy) hazelcast).getOriginal().node;
    }

    @Override
    public void memberRemoved(MembershipEvent event) {
        node.partitionService
                .getPartitionStateManager()
                .removeSnapshot(event.getMember().getUuid());
    }
}
