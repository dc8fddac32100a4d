package io.carillon.fleetday.tunnel;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.collection.IntObjectHashMap;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;

/** The node's end of a tunnel. It gives each virtual connection the listener's usual pipeline. */
final class NodeTunnel extends Tunnel {
    private final ChannelHandler listenerSetup;
    private final IntObjectHashMap<VirtualChannel> channels = new IntObjectHashMap<>();

    /** Channels with output that waits for space in the socket. */
    private final ArrayDeque<VirtualChannel> blocked = new ArrayDeque<>();

    NodeTunnel(ChannelHandler listenerSetup) {
        this.listenerSetup = listenerSetup;
    }

    Channel socket() {
        return context().channel();
    }

    @Override
    protected void opened(int connection, int address) {
        if (!socket().parent().isActive()) { // the node is stopping
            sendClose(connection);
            return;
        }
        VirtualChannel channel = new VirtualChannel(this, connection, address);
        channels.put(connection, channel);
        sendOpen(connection, address);
        channel.pipeline().addLast(listenerSetup);
        var _ = socket().eventLoop().register(channel);
    }

    @Override
    protected void received(int connection, ByteBuf bytes) {
        VirtualChannel channel = channels.get(connection);
        if (channel != null) {
            channel.arrived(context().alloc().ioBuffer(bytes.readableBytes()).writeBytes(bytes));
        }
    }

    @Override
    protected void closed(int connection) {
        VirtualChannel channel = channels.remove(connection);
        if (channel != null) {
            channel.peerClosed();
        }
    }

    void closedByNode(int connection) {
        if (channels.remove(connection) != null) {
            sendClose(connection);
        }
    }

    void whenWritable(VirtualChannel channel) {
        blocked.add(channel);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        // The change may be reported from inside a write.
        context.executor().execute(this::resumeWrites);
    }

    private void resumeWrites() {
        while (socket().isWritable() && !blocked.isEmpty()) {
            blocked.remove().resumeWrite();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        super.channelInactive(context);
        List<VirtualChannel> open = List.copyOf(channels.values());
        channels.clear();
        open.forEach(VirtualChannel::peerClosed);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof IOException)) {
            context.fireExceptionCaught(cause);
        }
        var _ = context.close();
    }
}
