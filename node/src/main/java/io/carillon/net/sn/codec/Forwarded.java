package io.carillon.net.sn.codec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import org.jspecify.annotations.Nullable;

/**
 * The header that a forwarder puts before the packets of the nodes behind it, and expects before
 * the answers. Source: MQTT-SN 1.2, 5.5.
 *
 * @param node the id of the wireless node, in hexadecimal digits
 */
public record Forwarded(String node) {
    private static final int HEADER_BYTES = 3;

    /** How far a packet is broadcast in the wireless network: not at all, as it is for one node. */
    private static final int CONTROL = 0;

    /**
     * Reads it if the datagram begins with it; then the packet is what is left.
     *
     * @throws MalformedDatagram if it does not end within the datagram
     */
    public static @Nullable Forwarded read(ByteBuf in) throws MalformedDatagram {
        int start = in.readerIndex();
        if (in.readableBytes() < 2 || in.getUnsignedByte(start + 1) != SnType.FORWARDED) {
            return null;
        }
        int length = in.getUnsignedByte(start);
        if (length < HEADER_BYTES || length > in.readableBytes()) {
            throw new MalformedDatagram("a forwarder's header has a wrong length: " + length);
        }
        String node = ByteBufUtil.hexDump(in, start + HEADER_BYTES, length - HEADER_BYTES);
        in.skipBytes(length);
        return new Forwarded(node);
    }

    /** The packet behind this header; its buffer is released. */
    public ByteBuf wrap(ByteBuf packet, ByteBufAllocator allocator) {
        byte[] id = ByteBufUtil.decodeHexDump(node);
        int length = HEADER_BYTES + id.length;
        ByteBuf out = allocator.directBuffer(length + packet.readableBytes());
        out.writeByte(length).writeByte(SnType.FORWARDED).writeByte(CONTROL).writeBytes(id);
        out.writeBytes(packet);
        packet.release();
        return out;
    }
}
