package io.carillon.net.listen.tls;

import io.netty.buffer.ByteBuf;

/**
 * The TLS record size that a client requests in its ClientHello. Small devices have no buffer for
 * the 16 KiB that TLS allows.
 *
 * @param fragmentLength whether it sent max_fragment_length (RFC 6066, 4)
 * @param dataBytesMax the most data per record, by its record_size_limit (RFC 8449)
 */
record RecordLimit(boolean fragmentLength, int dataBytesMax) {
    static final RecordLimit NONE = new RecordLimit(false, 16 << 10);

    private static final int CLIENT_HELLO = 1;
    private static final int MAX_FRAGMENT_LENGTH = 1;
    private static final int RECORD_SIZE_LIMIT = 28;
    private static final int RECORD_SIZE_LIMIT_MIN = 64;

    /** The message's length, the version and the random bytes. */
    private static final int FIXED_BYTES = 3 + 2 + 32;

    /**
     * Parses the body of a client's first record as far as possible. Validation is left to the
     * engine.
     */
    static RecordLimit read(ByteBuf hello) {
        if (!skipToExtensions(hello)) {
            return NONE;
        }
        boolean fragmentLength = false;
        int dataBytesMax = NONE.dataBytesMax;
        while (hello.isReadable(4)) {
            int type = hello.readUnsignedShort();
            int length = hello.readUnsignedShort();
            if (!hello.isReadable(length)) {
                break;
            }
            if (type == MAX_FRAGMENT_LENGTH && length == 1) {
                int code = hello.getByte(hello.readerIndex());
                // wolfSSL uses further codes, which an engine that supports the extension rejects.
                fragmentLength = code >= 1 && code <= 4;
            } else if (type == RECORD_SIZE_LIMIT && length == 2) {
                int limit = hello.getUnsignedShort(hello.readerIndex());
                // In TLS 1.3, the limit includes the content type byte.
                dataBytesMax = Math.min(dataBytesMax, Math.max(limit, RECORD_SIZE_LIMIT_MIN) - 1);
            }
            hello.skipBytes(length);
        }
        return new RecordLimit(fragmentLength, dataBytesMax);
    }

    /** Source: RFC 8446, 4.1.2. */
    private static boolean skipToExtensions(ByteBuf hello) {
        return hello.isReadable()
                && hello.readByte() == CLIENT_HELLO
                && skip(hello, FIXED_BYTES)
                && skipVector(hello, 1) // session
                && skipVector(hello, 2) // cipher suites
                && skipVector(hello, 1) // compression methods
                && skip(hello, 2);
    }

    private static boolean skipVector(ByteBuf hello, int lengthBytes) {
        return hello.isReadable(lengthBytes)
                && skip(
                        hello,
                        lengthBytes == 1 ? hello.readUnsignedByte() : hello.readUnsignedShort());
    }

    private static boolean skip(ByteBuf hello, int bytes) {
        if (!hello.isReadable(bytes)) {
            return false;
        }
        hello.skipBytes(bytes);
        return true;
    }
}
