package io.carillon.node;

import io.carillon.admin.OtherNodes;
import io.carillon.admin.Steering;
import io.carillon.ban.Bans;
import io.carillon.cluster.replication.LogStats;
import io.carillon.cluster.replication.ReplicatedLog;
import io.carillon.delivery.Router;
import io.carillon.delivery.ShardDelivery;
import io.carillon.metrics.BrokerMetrics;
import io.carillon.metrics.Table;
import io.carillon.net.MessageRouter;
import io.carillon.net.RouteBarrier;
import io.carillon.node.cluster.ClusterException;
import io.carillon.node.cluster.ClusterNode;
import io.carillon.record.ShardRecord;
import io.carillon.shard.DeliveryLoop;
import io.carillon.shard.RetainedSource;
import io.carillon.shard.RouteAnnouncer;
import io.carillon.shard.SessionOwner;
import io.carillon.shard.ShardRouter;
import io.carillon.shard.Shards;
import io.carillon.storage.StoreView;
import io.carillon.topic.TopicTrie;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;

/** A node of a cluster: shards have leaders, wherever they are. */
record Clustered(ClusterNode node) implements Deployment {
    private static final long REATTACH_MILLIS = 5_000;

    @Override
    public ReplicatedLog<ShardRecord> log() {
        return node.log();
    }

    @Override
    public LogStats logStats() {
        return node.logStats();
    }

    @Override
    public void count(BrokerMetrics.Builder metrics) {
        node.count(metrics);
    }

    @Override
    public List<Table> tables() {
        return node.tables();
    }

    @Override
    public void share(Bans bans) {
        node.share(bans);
    }

    @Override
    public OtherNodes others() {
        return node.admin();
    }

    @Override
    public Steering steering(Shards shards) {
        return node.steering(shards::size);
    }

    @Override
    public StoreView view(int shard) {
        return node.view(shard);
    }

    @Override
    public TopicTrie trie() {
        return node.routes().trie();
    }

    @Override
    public RouteAnnouncer routeAnnouncer() {
        return node.routes();
    }

    @Override
    public RouteBarrier routes() {
        return node.routes()::await;
    }

    @Override
    public RetainedSource retained(Supplier<Shards> shards) {
        return node.retained(shards);
    }

    @Override
    public List<? extends DeliveryLoop> lanes(List<? extends DeliveryLoop> eventLoops) {
        return node.once(eventLoops);
    }

    @Override
    public ShardDelivery shardDelivery(
            Shards shards, List<? extends DeliveryLoop> eventLoops, Supplier<ShardRouter> publisher)
            throws StartException {
        try {
            return node.serve(shards, eventLoops, publisher);
        } catch (ClusterException e) {
            throw new StartException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public ShardRouter shardRouter(Router router) {
        return node.shardRouter(router);
    }

    @Override
    public MessageRouter messages(Router router) {
        return node.messages();
    }

    @Override
    public SessionOwner sessions(Shards shards) {
        return node.sessions();
    }

    @Override
    public long reattachMillis() {
        return REATTACH_MILLIS;
    }

    /** The cluster opens those that this node has replicas of, once it is founded. */
    @Override
    public void open(Shards shards) {}

    @Override
    public void join(ObjIntConsumer<String> parting, Runnable missed) throws StartException {
        try {
            node.join(parting, missed);
        } catch (ClusterException e) {
            throw new StartException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public CompletableFuture<Void> serving() {
        return node.joined();
    }

    @Override
    public CompletableFuture<String> over() {
        return node.expelled();
    }

    @Override
    public void drain() {
        node.drain();
    }

    @Override
    public void close() {
        node.close();
    }
}
