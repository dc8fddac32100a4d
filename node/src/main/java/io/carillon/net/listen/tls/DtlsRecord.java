package io.carillon.net.listen.tls;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A DTLS record with its header. Source: RFC 6347, 4.1. */
record DtlsRecord(ByteBuffer bytes) {
    static final int HEADER_BYTES = 13;
    static final int CHANGE_CIPHER_SPEC = 20;
    static final int ALERT = 21;
    static final int HANDSHAKE = 22;
    static final int APPLICATION_DATA = 23;

    private static final int VERSION_AT = 1;
    private static final int EPOCH_AT = 3;
    private static final int LENGTH_AT = 11;
    private static final int DTLS_1_0 = 0xFEFF;
    private static final int DTLS_1_2 = 0xFEFD;

    /**
     * Consumes the next record of a datagram. Returns null at the end or at an invalid header:
     * anyone can forge one, and the JDK would close the session for it.
     */
    static @Nullable DtlsRecord next(ByteBuffer datagram) {
        if (datagram.remaining() <= HEADER_BYTES) {
            return null;
        }
        int at = datagram.position();
        int type = datagram.get(at);
        int version = datagram.getChar(at + VERSION_AT);
        int size = HEADER_BYTES + datagram.getChar(at + LENGTH_AT);
        if (type < CHANGE_CIPHER_SPEC
                || type > APPLICATION_DATA
                || version != DTLS_1_0 && version != DTLS_1_2
                || size > datagram.remaining()) {
            return null;
        }
        datagram.position(at + size);
        return new DtlsRecord(datagram.slice(at, size));
    }

    int type() {
        return bytes.get(0);
    }

    boolean isEncrypted() {
        return bytes.getChar(EPOCH_AT) != 0;
    }

    boolean isPlainHandshake() {
        return type() == HANDSHAKE && !isEncrypted();
    }

    /** Epoch and sequence number as one ascending value. */
    long number() {
        return bytes.getLong(EPOCH_AT);
    }

    ByteBuffer body() {
        return bytes.slice(HEADER_BYTES, bytes.limit() - HEADER_BYTES);
    }

    /** A new record of the same type and version. Consumes the body. */
    DtlsRecord with(long number, ByteBuffer body) {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + body.remaining());
        out.put(bytes.slice(0, EPOCH_AT)).putLong(number).putShort((short) body.remaining());
        return new DtlsRecord(out.put(body).flip());
    }
}
