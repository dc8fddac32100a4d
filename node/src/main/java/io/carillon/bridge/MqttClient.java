package io.carillon.bridge;

import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.codec.DecoderLimits;
import io.carillon.mqtt.codec.MalformedPacket;
import io.carillon.mqtt.codec.PacketDecoder;
import io.carillon.mqtt.codec.PacketEncoder;
import io.carillon.mqtt.codec.Side;
import io.carillon.mqtt.packet.ConnackProperties;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Pingreq;
import io.carillon.mqtt.packet.Publish;
import io.carillon.net.listen.channel.LingeringClose;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.time.InstantSource;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection to a broker, in packets. What is written in a turn leaves with {@link
 * #flush}. It holds at most a packet and what one turn reads, and stops reading while paused.
 */
@OnEventLoop
final class MqttClient extends ChannelInboundHandlerAdapter {
    private static final int BUFFER_BYTES_MAX = 64 << 10;
    private static final Pingreq PINGREQ = new Pingreq();

    /** Behind first byte, remaining length (one to four bytes) and "MQTT" with its length. */
    private static final int NAME_BYTES = 6;

    private static final int PRIVATE_BRIDGE = 0x80;

    /** The user of the connection; told on the event loop. */
    interface User {
        /** It is open: CONNECT can be sent. */
        void opened(MqttClient client);

        void received(MqttClient from, Packet packet);

        /** A PUBLISH is too large or malformed; see {@link UnreadablePublish}. */
        void unreadable(MqttClient from, Publish standIn, String cause);

        /** All that was read is handled. */
        void turnEnded(MqttClient client);

        /** Whether it takes more has changed. */
        void writabilityChanged(MqttClient client, boolean writable);

        /** It has ended, and not by {@link #close}. Once, and nothing follows. */
        void lost(MqttClient client, String cause);
    }

    private final MqttVersion version;
    private final DecoderLimits limits;
    private final InstantSource clock;
    private final User user;
    private final PacketEncoder encoder;
    private PacketDecoder decoder;
    private ConnackProperties server = ConnackProperties.DEFAULT;
    private @Nullable ChannelHandlerContext context;
    private @Nullable ByteBuf unread;
    private @Nullable ByteBuf unsent;
    private @Nullable Future<?> pings;
    private long bytesToSkip;
    private boolean processing;
    private boolean paused;
    private boolean heard;
    private boolean closed;

    MqttClient(MqttVersion version, DecoderLimits limits, InstantSource clock, User user) {
        this.version = version;
        this.limits = limits;
        this.clock = clock;
        this.user = user;
        this.encoder = new PacketEncoder(version, clock, Side.CLIENT);
        this.decoder = newDecoder();
    }

    private PacketDecoder newDecoder() {
        PacketDecoder fresh = new PacketDecoder(limits, clock, Side.CLIENT);
        fresh.accepted(version, 0);
        return fresh;
    }

    MqttVersion version() {
        return version;
    }

    /** What the server's CONNACK says; the standard's defaults before. */
    ConnackProperties server() {
        return server;
    }

    /** The server has accepted the connection. */
    void accepted(ConnackProperties properties) {
        server = properties;
        encoder.peer(properties);
    }

    boolean isWritable() {
        return context != null && context.channel().isWritable();
    }

    /**
     * Encodes a packet for the next flush; false if it is larger than the server takes, or the
     * connection has ended.
     */
    boolean write(Packet packet) {
        ChannelHandlerContext channel = context;
        if (closed || channel == null) {
            return false;
        }
        ByteBuf out = unsent;
        if (out == null) {
            out = channel.alloc().directBuffer();
            unsent = out;
        }
        if (encoder.encode(packet, out) == 0) {
            return false;
        }
        if (out.readableBytes() >= BUFFER_BYTES_MAX) {
            flush();
        }
        return true;
    }

    /**
     * Sends CONNECT.
     *
     * @param bridge whether to say that this is a bridge, as brokers that know Mosquitto's private
     *     bit of the protocol level understand: retain flags then stay, and nothing comes back
     */
    void connect(Connect packet, boolean bridge) {
        write(packet);
        ByteBuf out = unsent;
        if (bridge && out != null) {
            int level = 1;
            while (out.getByte(level) < 0) {
                level++;
            }
            level += 1 + NAME_BYTES;
            out.setByte(level, out.getByte(level) | PRIVATE_BRIDGE);
        }
        flush();
    }

    void flush() {
        ByteBuf out = unsent;
        unsent = null;
        if (out != null && context != null && !closed) {
            var _ = context.writeAndFlush(out, context.voidPromise());
        } else if (out != null) {
            out.release();
        }
    }

    /** Pings the server; one that does not answer within the time is lost. */
    void keepAlive(int seconds) {
        if (context != null && seconds > 0) {
            // The server waits half as long again as we said.
            pings =
                    context.executor()
                            .scheduleAtFixedRate(this::ping, seconds, seconds, TimeUnit.SECONDS);
            heard = true;
        }
    }

    private void ping() {
        if (!heard && !paused) {
            fail("keep-alive timeout");
            return;
        }
        heard = false;
        write(PINGREQ);
        flush();
    }

    /** Handles no more packets, and reads no more, until {@link #resume}. */
    void pause() {
        if (!paused && context != null) {
            paused = true;
            context.channel().config().setAutoRead(false);
        }
    }

    void resume() {
        if (paused && !closed && context != null) {
            paused = false;
            heard = true;
            process();
            if (!paused && !closed) {
                context.channel().config().setAutoRead(true);
                user.turnEnded(this);
            }
        }
    }

    /** Ends the connection once what was written has left; the user hears nothing more. */
    void close() {
        if (closed) {
            return;
        }
        ByteBuf last = unsent;
        unsent = null;
        end();
        ChannelHandlerContext channel = context;
        if (channel == null) {
            return;
        }
        if (last == null || !channel.channel().isWritable()) {
            if (last != null) {
                last.release();
            }
            var _ = channel.close();
            return;
        }
        LingeringClose.prepare(channel.channel());
        var _ = channel.writeAndFlush(last).addListener(ChannelFutureListener.CLOSE);
    }

    private void end() {
        closed = true;
        if (pings != null) {
            pings.cancel(false);
        }
        if (!processing) {
            release();
        }
    }

    private void release() {
        if (unread != null) {
            unread.release();
            unread = null;
        }
    }

    private void fail(String cause) {
        if (!closed) {
            close();
            user.lost(this, cause);
        }
    }

    // What the channel says.

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    public void channelActive(ChannelHandlerContext active) {
        if (closed) {
            var _ = active.close();
        } else {
            user.opened(this);
        }
    }

    /** TLS says best why it could not be set up. */
    @Override
    public void userEventTriggered(ChannelHandlerContext from, Object event) {
        if (event instanceof SslHandshakeCompletionEvent tls && !tls.isSuccess()) {
            fail(text(tls.cause()));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext from, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (closed) {
            bytes.release();
            return;
        }
        heard = true;
        unread =
                unread == null
                        ? bytes
                        : ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(
                                from.alloc(), unread, bytes);
        process();
    }

    private void process() {
        if (processing) {
            return;
        }
        processing = true;
        try {
            while (!closed && !paused && unread != null && next(unread)) {
                // All that is there.
            }
        } catch (MalformedPacket e) {
            fail("the broker sent invalid MQTT " + version + ": " + e.getMessage());
        } finally {
            processing = false;
            if (closed || unread != null && !unread.isReadable()) {
                release();
            } else if (unread != null) {
                unread.discardSomeReadBytes();
            }
        }
    }

    /** Handles the next packet; false if it is not all there. */
    private boolean next(ByteBuf in) throws MalformedPacket {
        if (bytesToSkip > 0) {
            int skipped = (int) Math.min(bytesToSkip, in.readableBytes());
            in.skipBytes(skipped);
            bytesToSkip -= skipped;
            return bytesToSkip == 0;
        }
        Packet packet;
        try {
            packet = decoder.decode(in);
        } catch (MalformedPacket e) {
            if (!UnreadablePublish.begins(in)) {
                throw e;
            }
            decoder = newDecoder();
            return skip(in, e);
        }
        if (packet != null) {
            user.received(this, packet);
        }
        return packet != null;
    }

    /** Ending the connection would only bring the message again. */
    private boolean skip(ByteBuf in, MalformedPacket defect) throws MalformedPacket {
        UnreadablePublish packet = UnreadablePublish.read(in, limits.packetBytesMax(), defect);
        if (packet == null) {
            return false;
        }
        bytesToSkip = packet.bytes();
        user.unreadable(
                this,
                packet.standIn(),
                "this broker cannot read it: %s; the payload holds %d of the packet's %d bytes"
                        .formatted(
                                defect.getMessage(),
                                packet.standIn().message().payload().length,
                                packet.bytes()));
        return true;
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext from) {
        if (!closed) {
            user.turnEnded(this);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext from) {
        if (!closed) {
            user.writabilityChanged(this, from.channel().isWritable());
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext from) {
        fail("the broker closed the connection");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext from, Throwable cause) {
        fail(text(cause));
    }

    /** What went wrong, for people. */
    static String text(Throwable cause) {
        String message = cause.getMessage();
        return message == null ? cause.toString() : message;
    }
}
