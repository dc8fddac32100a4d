package io.carillon.net.listen.tls;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * A ClientHello of DTLS that fills its datagram, with the cookie by which the client shows that it
 * can be reached where it says. Source: RFC 6347, 4.1, 4.2.1 and 4.2.2.
 *
 * @param bytes the datagram
 * @param cookieAt where the length of the cookie stands
 */
record DtlsHello(byte[] bytes, int cookieAt) {
    private static final int HANDSHAKE = 22;
    private static final int CLIENT_HELLO = 1;
    private static final int EPOCH_AT = 3;
    private static final int RECORD_SEQUENCE_AT = 5;
    private static final int RECORD_LENGTH_AT = 11;
    private static final int MESSAGE_AT = 13;
    private static final int MESSAGE_LENGTH_AT = 14;
    private static final int MESSAGE_SEQUENCE_AT = 17;
    private static final int FRAGMENT_LENGTH_AT = 22;

    /** Behind the message's header, its version and its random bytes. */
    private static final int SESSION_AT = 25 + 2 + 32;

    /** Null if the datagram is something else. */
    static @Nullable DtlsHello read(ByteBuf datagram) {
        int start = datagram.readerIndex();
        int size = datagram.readableBytes();
        if (size <= SESSION_AT
                || datagram.getUnsignedByte(start) != HANDSHAKE
                || datagram.getUnsignedShort(start + EPOCH_AT) != 0
                || datagram.getUnsignedByte(start + MESSAGE_AT) != CLIENT_HELLO
                || datagram.getUnsignedShort(start + RECORD_LENGTH_AT) != size - MESSAGE_AT) {
            return null;
        }
        int cookieAt = SESSION_AT + 1 + datagram.getUnsignedByte(start + SESSION_AT);
        if (cookieAt >= size || cookieAt + datagram.getUnsignedByte(start + cookieAt) >= size) {
            return null;
        }
        byte[] bytes = new byte[size];
        datagram.getBytes(start, bytes);
        return new DtlsHello(bytes, cookieAt);
    }

    private int cookieLength() {
        return bytes[cookieAt] & 0xFF;
    }

    boolean hasCookie() {
        return cookieLength() > 0;
    }

    /** The client's first hello, which was answered with the cookie: the same without it. */
    byte[] first() {
        int cookie = cookieLength();
        byte[] first = new byte[bytes.length - cookie];
        System.arraycopy(bytes, 0, first, 0, cookieAt);
        int rest = cookieAt + 1;
        System.arraycopy(bytes, rest + cookie, first, rest, first.length - rest);
        put(first, RECORD_SEQUENCE_AT, 6, 0);
        put(first, RECORD_LENGTH_AT, 2, first.length - MESSAGE_AT);
        put(first, MESSAGE_LENGTH_AT, 3, first.length - MESSAGE_AT - 12);
        put(first, MESSAGE_SEQUENCE_AT, 2, 0);
        put(first, FRAGMENT_LENGTH_AT, 3, first.length - MESSAGE_AT - 12);
        return first;
    }

    private static void put(byte[] bytes, int at, int size, int value) {
        for (int i = 0; i < size; i++) {
            int shift = 8 * (size - 1 - i);
            bytes[at + i] = shift < Integer.SIZE ? (byte) (value >> shift) : 0;
        }
    }
}
