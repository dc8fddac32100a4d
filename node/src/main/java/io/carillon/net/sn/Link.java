package io.carillon.net.sn;

import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.Packet;
import io.carillon.net.listen.channel.MemoryChannel;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/**
 * An MQTT connection in memory: its pipeline is that of an accepted socket, and what is written to
 * it comes to its owner at once.
 */
@OnEventLoop
final class Link extends MemoryChannel {
    /** The party that speaks MQTT through it. */
    interface Owner {
        /** False while what the broker writes should wait in the link, as in a socket. */
        boolean takesMore();

        /** Whole packets; the buffer is the link's. */
        void fromBroker(Link link, ByteBuf packets);

        /** The link has closed, whoever did it. Called once. */
        void closed(Link link);
    }

    /** Nothing is ever read by a system call. */
    private static final RecvByteBufAllocator UNUSED = new FixedRecvByteBufAllocator(1);

    private final Codec codec;
    private final ChannelHandler connections;
    private final InetSocketAddress client;
    private final Owner owner;
    private final ChannelConfig config;
    private boolean closed;

    /**
     * A link that is not open yet.
     *
     * @param connections makes the pipeline
     */
    Link(
            Channel socket,
            Codec codec,
            ChannelHandler connections,
            InetSocketAddress client,
            Owner owner) {
        super(socket);
        this.codec = codec;
        this.connections = connections;
        this.client = client;
        this.owner = owner;
        this.config = new Config(this).setAllocator(socket.alloc());
    }

    /** Opens it. Its owner has to know it by then: it closes at once if the broker is full. */
    void open() {
        pipeline().addLast(connections);
        // On its own loop that is done at once.
        var _ = parent().eventLoop().register(this);
    }

    /** Hands the broker a packet. Nothing happens if the link is closed. */
    void send(Packet packet) {
        if (!closed) {
            pipeline().fireChannelRead(codec.encode(packet, alloc()));
            pipeline().fireChannelReadComplete();
        }
    }

    /** The owner takes more again. */
    void goOn() {
        if (!closed) {
            flush();
        }
    }

    /** False while the broker does not want to read more from this client. */
    boolean takesMore() {
        return config.isAutoRead();
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer in) {
        for (Object each = in.current(); each != null && owner.takesMore(); each = in.current()) {
            owner.fromBroker(this, (ByteBuf) each);
            in.remove();
        }
    }

    @Override
    protected void doClose() {
        if (!closed) {
            closed = true;
            owner.closed(this);
        }
    }

    @Override
    protected void doBeginRead() {}

    /**
     * That of the socket; but where it has all addresses of this host, and the client is on it,
     * too, the two have met at one that only this host reaches.
     */
    @Override
    protected SocketAddress localAddress0() {
        return parent().localAddress() instanceof InetSocketAddress socket
                        && socket.getAddress().isAnyLocalAddress()
                        && client.getAddress().isLoopbackAddress()
                ? new InetSocketAddress(client.getAddress(), socket.getPort())
                : parent().localAddress();
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return client;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return !closed;
    }

    @Override
    public boolean isActive() {
        return !closed && isRegistered();
    }

    /** The standard one, without an allocator of its own. */
    private static final class Config extends DefaultChannelConfig {
        Config(Channel channel) {
            super(channel, UNUSED);
        }
    }
}
