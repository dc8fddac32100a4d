package io.carillon.net.listen.tls;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Part or all of an unencrypted handshake message. Source: RFC 6347, 4.2.2. */
record DtlsFragment(int type, int messageLength, int sequence, int offset, ByteBuffer data) {
    static final int HEADER_BYTES = 12;
    static final int SERVER_HELLO = 2;
    static final int HELLO_VERIFY_REQUEST = 3;

    /** The fragments of a record, up to the first malformed one. */
    static List<DtlsFragment> of(DtlsRecord record) {
        List<DtlsFragment> fragments = new ArrayList<>(1);
        ByteBuffer in = record.body();
        while (in.remaining() >= HEADER_BYTES) {
            int type = in.get();
            int messageLength = u24(in);
            int sequence = in.getChar();
            int offset = u24(in);
            int length = u24(in);
            if (length > in.remaining() || offset + length > messageLength) {
                break;
            }
            fragments.add(
                    new DtlsFragment(
                            type,
                            messageLength,
                            sequence,
                            offset,
                            in.slice(in.position(), length)));
            in.position(in.position() + length);
        }
        return fragments;
    }

    int end() {
        return offset + data.limit();
    }

    /** Encodes the part between two offsets of the message as a fragment of its own. */
    ByteBuffer encode(int from, int to) {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + to - from);
        out.put((byte) type);
        putU24(out, messageLength);
        out.putShort((short) sequence);
        putU24(out, from);
        putU24(out, to - from);
        return out.put(data.slice(from - offset, to - from)).flip();
    }

    private static int u24(ByteBuffer in) {
        return (in.get() & 0xFF) << 16 | in.getChar();
    }

    private static void putU24(ByteBuffer out, int value) {
        out.put((byte) (value >> 16)).putShort((short) value);
    }
}
