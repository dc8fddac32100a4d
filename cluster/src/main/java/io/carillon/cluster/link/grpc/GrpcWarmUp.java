package io.carillon.cluster.link.grpc;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalIoHandler;
import io.netty.channel.local.LocalServerChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Makes one call in memory, so that the first link does not initialize gRPC on the links' loop. */
public final class GrpcWarmUp {
    private static final long SECONDS_MAX = 30;

    private GrpcWarmUp() {}

    /** Blocks. Returns the call's status, which is UNIMPLEMENTED if it reached the server. */
    public static Status run() {
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, LocalIoHandler.newFactory());
        try {
            LocalAddress address = new LocalAddress(GrpcWarmUp.class);
            Server server =
                    NettyServerBuilder.forAddress(address)
                            .bossEventLoopGroup(loop)
                            .workerEventLoopGroup(loop)
                            .channelType(LocalServerChannel.class)
                            // Netty would warn that a local channel lacks this default of gRPC.
                            .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                            .directExecutor()
                            .build()
                            .start();
            ManagedChannel channel =
                    NettyChannelBuilder.forAddress(address)
                            .eventLoopGroup(loop)
                            .channelType(LocalChannel.class, LocalAddress.class)
                            .withOption(ChannelOption.SO_KEEPALIVE, null)
                            .overrideAuthority(LinkMethod.SERVICE)
                            .usePlaintext()
                            .directExecutor()
                            .disableRetry()
                            .build();
            Status status = call(channel);
            channel.shutdownNow();
            server.shutdownNow();
            return status;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            loop.shutdownGracefully();
        }
    }

    private static Status call(ManagedChannel channel) {
        CompletableFuture<Status> closed = new CompletableFuture<>();
        channel.newCall(LinkMethod.STREAM, CallOptions.DEFAULT)
                .start(
                        new ClientCall.Listener<>() {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                closed.complete(status);
                            }
                        },
                        new Metadata());
        return closed.completeOnTimeout(Status.DEADLINE_EXCEEDED, SECONDS_MAX, TimeUnit.SECONDS)
                .join();
    }
}
