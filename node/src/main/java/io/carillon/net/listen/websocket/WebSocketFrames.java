package io.carillon.net.listen.websocket;

import io.carillon.loop.OnEventLoop;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrameDecoder;
import java.util.List;

/**
 * Decodes a client's WebSocket frames (RFC 6455, section 5), and forwards their data as it arrives.
 * So a frame of any length needs no buffer, which matters because browsers put all that they
 * publish at one moment into one frame.
 */
@OnEventLoop
final class WebSocketFrames extends ByteToMessageDecoder implements WebSocketFrameDecoder {
    private static final int LAST = 0x80;
    private static final int RESERVED = 0x70;
    private static final int OPCODE = 0x0F;
    private static final int MASKED = 0x80;
    private static final int LENGTH = 0x7F;
    private static final int SHORT_FOLLOWS = 126;
    private static final int LONG_FOLLOWS = 127;
    private static final int MASK_BYTES = Integer.BYTES;

    private static final int CONTINUATION = 0;
    private static final int TEXT = 1;
    private static final int BINARY = 2;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final int PONG = 10;

    /** The bytes of the current data frame that have not arrived. */
    private long left;

    /** Its mask, rotated to the next byte. */
    private int mask;

    /** Whether the last data frame announced a continuation. */
    private boolean unfinished;

    /** Whether further input is discarded. */
    private boolean over;

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (over) {
            in.skipBytes(in.readableBytes());
        } else if (left > 0) {
            readData(in, out);
        } else if (in.readableBytes() >= 2) {
            readFrame(in, out);
        }
    }

    private void readFrame(ByteBuf in, List<Object> out) {
        int start = in.readerIndex();
        int first = in.getUnsignedByte(start);
        int second = in.getUnsignedByte(start + 1);
        int opcode = first & OPCODE;
        boolean last = (first & LAST) != 0;
        check((first & RESERVED) == 0, "reserved bits are set, but no extension was negotiated");
        check((second & MASKED) != 0, "client frames must be masked");
        int length7 = second & LENGTH;
        int lengthBytes = length7 < SHORT_FOLLOWS ? 0 : length7 == SHORT_FOLLOWS ? 2 : 8;
        if (opcode >= CLOSE) {
            check(opcode <= PONG, "unknown opcode " + opcode);
            check(
                    last && lengthBytes == 0,
                    "a control frame must be unfragmented and at most 125 bytes");
        } else {
            check(opcode <= BINARY, "unknown opcode " + opcode);
            check((opcode == CONTINUATION) == unfinished, "invalid fragment sequence");
        }
        int header = 2 + lengthBytes + MASK_BYTES;
        if (in.readableBytes() < header + (opcode >= CLOSE ? length7 : 0)) {
            return;
        }
        long length = length(in, start + 2, length7);
        in.skipBytes(header - MASK_BYTES);
        int key = in.readInt();
        if (opcode >= CLOSE) {
            out.add(control(opcode, unmasked(in.readRetainedSlice(length7), key)));
            return;
        }
        unfinished = !last;
        mask = key;
        left = length;
        if (opcode == TEXT) {
            // Its content is irrelevant, because text frames are rejected.
            out.add(new TextWebSocketFrame());
        }
    }

    /** Reads the length, which must use the shortest of the three forms. */
    private long length(ByteBuf in, int at, int length7) {
        if (length7 < SHORT_FOLLOWS) {
            return length7;
        }
        long length = length7 == SHORT_FOLLOWS ? in.getUnsignedShort(at) : in.getLong(at);
        check(
                length >= (length7 == LONG_FOLLOWS ? 1 << 16 : SHORT_FOLLOWS),
                "invalid frame length");
        return length;
    }

    private Object control(int opcode, ByteBuf content) {
        if (opcode == PING) {
            return new PingWebSocketFrame(content);
        }
        if (opcode == PONG) {
            return new PongWebSocketFrame(content);
        }
        over = true;
        boolean isValid =
                !content.isReadable()
                        || content.readableBytes() >= 2
                                && WebSocketCloseStatus.isValidStatusCode(
                                        content.getUnsignedShort(content.readerIndex()));
        if (!isValid) {
            content.release();
        }
        check(isValid, "a close frame has no valid status");
        return new CloseWebSocketFrame(true, 0, content);
    }

    private void readData(ByteBuf in, List<Object> out) {
        int count = (int) Math.min(left, in.readableBytes());
        out.add(new BinaryWebSocketFrame(unmasked(in.readRetainedSlice(count), mask)));
        mask = Integer.rotateLeft(mask, count % MASK_BYTES * Byte.SIZE);
        left -= count;
    }

    /** Unmasks the bytes in place, eight at a time. */
    private static ByteBuf unmasked(ByteBuf bytes, int mask) {
        long twice = (long) mask << Integer.SIZE | Integer.toUnsignedLong(mask);
        int to = bytes.writerIndex();
        int i = bytes.readerIndex();
        for (; i + Long.BYTES <= to; i += Long.BYTES) {
            bytes.setLong(i, bytes.getLong(i) ^ twice);
        }
        for (int rest = mask; i < to; i++) {
            rest = Integer.rotateLeft(rest, Byte.SIZE);
            bytes.setByte(i, bytes.getByte(i) ^ rest);
        }
        return bytes;
    }

    private void check(boolean isRight, String otherwise) {
        if (!isRight) {
            over = true;
            throw new CorruptedWebSocketFrameException(
                    WebSocketCloseStatus.PROTOCOL_ERROR, otherwise);
        }
    }
}
