package io.carillon.cluster.link.grpc;

import io.carillon.cluster.link.LinkEnds;
import io.carillon.cluster.link.PeerLinks;
import io.carillon.cluster.link.frame.Frame;
import io.carillon.cluster.link.frame.LinkIdentity;
import io.carillon.cluster.link.frame.LinkSettings;
import io.carillon.cluster.membership.PeerCalls;
import io.carillon.cluster.tls.PeerTls;
import io.carillon.loop.Loop;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ServerChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A node's links over gRPC: a server for the streams of its peers, and several lanes, each with its
 * own thread and its own channel to each peer.
 */
public final class GrpcLinks implements AutoCloseable {
    /** How much a peer may send on a connection whose reader has paused. */
    static final int FLOW_CONTROL_BYTES = 1 << 20;

    static final long HANDSHAKE_SECONDS = 10;
    private static final long KEEP_ALIVE_SECONDS = 10;
    private static final long CLOSE_SECONDS = 5;

    private final List<IoLoop> threads;
    private final LinkCredentials credentials;
    private final List<PeerLinks> lanes = new ArrayList<>();
    private final GrpcCalls calls;
    private final Server server;
    private final AtomicBoolean closed = new AtomicBoolean();

    private GrpcLinks(
            List<IoLoop> threads,
            InetSocketAddress bind,
            LinkCredentials credentials,
            ChannelHandler entrance,
            LinkIdentity self,
            LinkSettings settings,
            List<LinkEnds> ends)
            throws IOException {
        this.threads = threads;
        this.credentials = credentials;

        GrpcChannels channels = new GrpcChannels(threads, credentials, settings);
        this.calls = new GrpcCalls(channels);

        for (int lane = 0; lane < ends.size(); lane++) {
            Loop loop = new NettyLoop(threads.get(lane).loop(), "link-" + lane);
            lanes.add(
                    new PeerLinks(
                            loop,
                            new GrpcDialer(loop, channels, lane),
                            self,
                            settings,
                            ends.get(lane).handler(),
                            ends.get(lane).listener(),
                            new SplittableRandom()));
        }
        IoLoop io = threads.getFirst();
        ServerChannel socket = io.newServerChannel();
        socket.pipeline().addLast(entrance);
        if (threads.size() > 1) {
            socket.pipeline().addLast(new LaneAcceptor(threads));
        }
        socket.pipeline().addLast(channels.acceptor());
        Consumer<SocketAddress> known = socket.pipeline()::fireUserEventTriggered;
        ServerCallHandler<Frame, Frame> streams =
                (call, _) -> AcceptedStream.take(call, currentLane(), known);
        ServerCallHandler<Frame, Frame> requests =
                (call, _) ->
                        loop().isInside()
                                ? calls.accept(call, known)
                                : reject(call, Status.UNIMPLEMENTED);
        this.server =
                NettyServerBuilder.forAddress(bind, credentials.server())
                        .bossEventLoopGroup(io.group())
                        .workerEventLoopGroup(io.group())
                        .channelFactory(() -> socket)
                        .directExecutor()
                        .flowControlWindow(FLOW_CONTROL_BYTES)
                        .maxInboundMessageSize(settings.frameBytesMax())
                        .maxConcurrentCallsPerConnection(1)
                        .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                        .maxConnectionIdle(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                        .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                        .keepAliveTimeout(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                        .addService(
                                ServerServiceDefinition.builder(LinkMethod.SERVICE)
                                        .addMethod(LinkMethod.STREAM, ifTrusted(streams))
                                        .addMethod(LinkMethod.CALL, ifTrusted(requests))
                                        .build())
                        .build()
                        .start();
    }

    /**
     * Starts a node's links, so that peers can connect to the address.
     *
     * @param bind port 0 means any free one
     * @param tls the nodes' certificates; empty for plain connections
     * @param entrance a handler on the listening socket, which sees each connection and gets an
     *     event with the address of each peer that has identified itself
     * @param ends one for each lane, the cluster loop's first
     * @throws LinkException if the address cannot be bound, or a file is invalid
     */
    public static GrpcLinks start(
            InetSocketAddress bind,
            Optional<LinkTls> tls,
            ChannelHandler entrance,
            LinkIdentity self,
            LinkSettings settings,
            List<LinkEnds> ends)
            throws LinkException {
        TransportLog.install();
        LinkCredentials credentials = new LinkCredentials(tls);
        List<IoLoop> threads = ends.stream().map(_ -> IoLoop.start()).toList();
        try {
            return new GrpcLinks(threads, bind, credentials, entrance, self, settings, ends);
        } catch (IOException | RuntimeException e) {
            threads.forEach(IoLoop::stop);
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new LinkException(
                    "links between nodes cannot use the address "
                            + bind
                            + " (cluster.peerBind): "
                            + cause.getMessage(),
                    e);
        }
    }

    private ServerCallHandler<Frame, Frame> ifTrusted(ServerCallHandler<Frame, Frame> handler) {
        return (call, headers) -> {
            if (credentials.rejects(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION))) {
                return reject(
                        call,
                        Status.UNAUTHENTICATED.withDescription(
                                "TLS failure: the certificate is no longer trusted"));
            }
            return handler.startCall(call, headers);
        };
    }

    private static ServerCall.Listener<Frame> reject(ServerCall<Frame, Frame> call, Status status) {
        call.close(status, new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private PeerLinks currentLane() {
        return lanes.stream().filter(lane -> lane.loop().isInside()).findFirst().orElseThrow();
    }

    public PeerCalls calls() {
        return calls;
    }

    /** The links' certificates, which follow each reload; empty without TLS. */
    public Optional<PeerTls> tls() {
        return credentials.peerTls();
    }

    public PeerLinks links() {
        return lanes.getFirst();
    }

    /** The links of each lane, beginning with {@link #links}. */
    public List<PeerLinks> lanes() {
        return List.copyOf(lanes);
    }

    /** The cluster loop, on the thread {@code link-0}. */
    public Loop loop() {
        return links().loop();
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) server.getListenSockets().getFirst();
    }

    /**
     * Reloads the certificates for new connections, and closes those of a removed CA. Blocks: any
     * thread but the links' own.
     *
     * @throws LinkException if a file is invalid; the previous certificates stay in use
     */
    public LinkTls.Loaded reloadCertificates() throws LinkException {
        return reloadCertificates(LinkCredentials.REPLACED_CA_GRACE);
    }

    LinkTls.Loaded reloadCertificates(Duration grace) throws LinkException {
        return credentials.reload(grace);
    }

    /** Closes all links, connections and threads, with a timeout for each step. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        CountDownLatch ended = new CountDownLatch(lanes.size());
        for (PeerLinks lane : lanes) {
            lane.loop()
                    .execute(
                            () -> {
                                lane.close();
                                ended.countDown();
                            });
        }
        try {
            if (ended.await(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                server.shutdownNow().awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        threads.forEach(IoLoop::stop);
    }
}
