package io.carillon.cluster.membership;

import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.networking.OutboundHandler;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;

/** Encrypts behind Hazelcast's packet encoder. Both buffers are in read mode between calls. */
final class TlsEncoder extends OutboundHandler<ByteBuffer, ByteBuffer> {
    private static final int BUFFER_BYTES = 64 << 10;

    private final SSLEngine engine;

    TlsEncoder(SSLEngine engine) {
        this.engine = engine;
        dst = ByteBuffer.allocate(BUFFER_BYTES).flip();
    }

    @Override
    public HandlerStatus onWrite() throws IOException {
        dst.compact();
        try {
            while (src.hasRemaining()) {
                SSLEngineResult result = engine.wrap(src, dst);
                if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
                    throw new EOFException("the TLS session is closed");
                }
                if (result.bytesProduced() == 0) {
                    return HandlerStatus.DIRTY;
                }
            }
            return HandlerStatus.CLEAN;
        } finally {
            dst.flip();
        }
    }
}
