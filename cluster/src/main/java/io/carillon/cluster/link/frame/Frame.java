package io.carillon.cluster.link.frame;

import java.io.IOException;
import java.io.OutputStream;

/** The unit that a connection carries, ready to be written. */
public interface Frame {
    int lengthBytes();

    /** Writes exactly {@link #lengthBytes} bytes. It may be called repeatedly. */
    void writeTo(OutputStream out) throws IOException;
}
