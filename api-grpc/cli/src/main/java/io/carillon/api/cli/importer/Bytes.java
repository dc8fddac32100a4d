package io.carillon.api.cli.importer;

import com.google.protobuf.ByteString;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/** Reads fields of binary files, and checks their lengths before allocating. */
public final class Bytes {
    private Bytes() {}

    /**
     * The next bytes, without copying.
     *
     * @throws BufferUnderflowException if too few remain
     */
    public static ByteBuffer take(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer taken = in.slice(in.position(), length);
        in.position(in.position() + length);
        return taken;
    }

    /**
     * The next bytes as text.
     *
     * @throws IllegalArgumentException if they are not UTF-8
     */
    public static String text(ByteBuffer in, int length) {
        ByteString bytes = ByteString.copyFrom(take(in, length));
        if (!bytes.isValidUtf8()) {
            throw new IllegalArgumentException("text that is not UTF-8");
        }
        return bytes.toStringUtf8();
    }
}
