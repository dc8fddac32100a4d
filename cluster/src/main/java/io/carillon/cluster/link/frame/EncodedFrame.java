package io.carillon.cluster.link.frame;

import java.io.IOException;
import java.io.OutputStream;

/** A small frame that is already encoded. */
record EncodedFrame(byte[] bytes) implements Frame {
    @Override
    public int lengthBytes() {
        return bytes.length;
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        out.write(bytes);
    }
}
