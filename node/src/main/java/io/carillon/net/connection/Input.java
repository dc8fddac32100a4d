package io.carillon.net.connection;

import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.codec.MalformedPacket;
import io.carillon.mqtt.codec.PacketDecoder;
import io.carillon.mqtt.packet.Packet;
import io.carillon.net.loop.LoopMemory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a client that are not decoded yet. At most a packet and what one turn reads; no
 * buffer where there are none.
 */
@OnEventLoop
final class Input {
    private final PacketDecoder decoder;
    private @Nullable ByteBuf unread;

    /** The same bytes while packets are decoded: reading a view costs a fraction. */
    private @Nullable ByteBuffer view;

    /** What of it the loop's memory has been told. */
    private int told;

    Input(PacketDecoder decoder) {
        this.decoder = decoder;
    }

    /** Adds bytes, which become the input's own. */
    void add(ByteBuf bytes, ByteBufAllocator allocator) {
        closeView();
        unread =
                unread == null
                        ? bytes
                        : ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(allocator, unread, bytes);
    }

    /** The next packet, or null if it is not whole yet. */
    @Nullable Packet next() throws MalformedPacket {
        if (view == null && unread != null) {
            view = unread.nioBuffer();
        }
        return view == null ? null : decoder.decode(view);
    }

    /** Comes before any use of the buffer, which may move or free the memory of its view. */
    private void closeView() {
        if (view != null && unread != null) {
            unread.readerIndex(unread.writerIndex() - view.remaining());
            view = null;
            decoder.forgetBuffer();
        }
    }

    boolean isEmpty() {
        return unread == null;
    }

    /**
     * Tells how much waits for the rest of its packet; returns that.
     *
     * @param held whether it waits for us instead
     */
    int tell(LoopMemory memory, boolean held) {
        closeView();
        int bytes = unread == null || held ? 0 : unread.readableBytes();
        if (bytes != told) {
            memory.unfinished(bytes - told);
            told = bytes;
        }
        return bytes;
    }

    /** Lets go what was decoded. */
    void trim() {
        closeView();
        if (unread != null && !unread.isReadable()) {
            clear();
        } else if (unread != null) {
            unread.discardSomeReadBytes();
        }
    }

    /** Lets go everything. */
    void clear() {
        closeView();
        if (unread != null) {
            unread.release();
            unread = null;
        }
    }
}
