package io.carillon.node.cluster.leaders;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.messaging.Lane;
import io.carillon.peers.ShardLeaders;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One lane's copy of the leaders. Created on the cluster loop, and used on the lane. */
public final class LaneLeaders implements ShardLeaders {
    private final @Nullable NodeId[] known;
    private final List<Listener> listeners = new ArrayList<>();

    public LaneLeaders(ShardLeaders source, Lane lane) {
        known = new @Nullable NodeId[source.count()];
        for (int shard = 0; shard < known.length; shard++) {
            known[shard] = source.leader(shard);
        }
        source.listen((shard, leader) -> lane.update(() -> changed(shard, leader)));
    }

    @Override
    public int count() {
        return known.length;
    }

    @Override
    public @Nullable NodeId leader(int shard) {
        return known[shard];
    }

    @Override
    public void listen(Listener listener) {
        listeners.add(listener);
    }

    private void changed(int shard, @Nullable NodeId leader) {
        known[shard] = leader;
        listeners.forEach(each -> each.changed(shard, leader));
    }
}
