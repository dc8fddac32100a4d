package io.carillon.cluster.link.grpc;

import io.carillon.cluster.link.frame.LinkSettings;
import io.carillon.cluster.link.frame.PeerConnection;
import io.carillon.loop.Loop;
import io.grpc.ManagedChannel;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Opens connections: for each a channel with one connection and one stream, which end together. */
final class GrpcDialer implements PeerConnection.Dialer {
    private final IoLoop io;
    private final Loop loop;
    private final Channels channels;
    private final LinkSettings settings;

    GrpcDialer(IoLoop io, Loop loop, Channels channels, LinkSettings settings) {
        this.io = io;
        this.loop = loop;
        this.channels = channels;
        this.settings = settings;
    }

    @Override
    public PeerConnection dial(InetSocketAddress address, PeerConnection.Listener listener) {
        ManagedChannel channel = channels.open(address);
        DialledStream connection = new DialledStream(loop, channel, address.toString(), listener);
        connection.open(status -> channels.closed(address, status));
        return connection;
    }

    @Override
    public void probeProcessEnded(InetSocketAddress address, Consumer<Boolean> told) {
        new Bootstrap()
                .group(io.group())
                .channel(io.channel())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) settings.silenceMillisMax())
                .handler(new ChannelInboundHandlerAdapter())
                .connect(address)
                .addListener(
                        (ChannelFuture done) -> {
                            done.channel().close();
                            boolean deserted = isRefused(done.cause());
                            loop.offer(() -> told.accept(deserted));
                        });
    }

    /**
     * Other causes have the same class: a host that does not answer, a network that isn't there.
     */
    private static boolean isRefused(@Nullable Throwable cause) {
        return cause instanceof ConnectException
                && String.valueOf(cause.getMessage()).contains("Connection refused");
    }
}
