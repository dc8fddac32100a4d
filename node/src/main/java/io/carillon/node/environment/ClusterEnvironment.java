package io.carillon.node.environment;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.link.frame.LinkIdentity;
import io.carillon.cluster.link.frame.LinkSettings;
import io.carillon.cluster.link.grpc.LinkException;
import io.carillon.cluster.link.grpc.LinkTls;
import io.carillon.cluster.messaging.LateBindings;
import io.carillon.cluster.replication.raft.RaftLog;
import io.carillon.cluster.replication.raft.group.RaftSettings;
import io.carillon.cluster.scaling.RequestStore;
import io.carillon.storage.Store;
import io.netty.channel.ChannelHandler;
import java.net.InetSocketAddress;
import java.util.Optional;

/** The part of the {@link Environment} that only cluster nodes use. */
public interface ClusterEnvironment {
    <R> RaftLog<R> startRaftLog(
            NodeId self, Store store, LateBindings ends, RaftSettings settings, long seed);

    RequestStore scalingRequests();

    /** Listens for peers; {@code entrance} guards the listening socket. */
    PeerNetwork listen(
            InetSocketAddress bind,
            Optional<LinkTls> tls,
            ChannelHandler entrance,
            LinkIdentity identity,
            LinkSettings settings,
            LateBindings ends)
            throws LinkException;
}
