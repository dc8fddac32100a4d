package io.carillon.cluster.link.frame;

import java.io.IOException;
import java.io.OutputStream;

/** The unit that a connection carries, ready to be written. */
public interface Frame {
    int lengthBytes();

    /** Writes exactly that many bytes; can be called again. */
    void writeTo(OutputStream out) throws IOException;
}
