package io.carillon.cluster.membership;

import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.networking.InboundHandler;
import io.carillon.cluster.tls.TlsHandshake;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;

/** Decrypts ahead of Hazelcast's packet decoder. Both buffers are in write mode between calls. */
final class TlsDecoder extends InboundHandler<ByteBuffer, ByteBuffer> {
    private static final int BUFFER_BYTES = 64 << 10;

    private final SSLEngine engine;

    TlsDecoder(SSLEngine engine) {
        this.engine = engine;
        src = ByteBuffer.allocate(BUFFER_BYTES);
    }

    /** The reply to a key update leaves with the next packet, at the latest with a heartbeat. */
    @Override
    public HandlerStatus onRead() throws IOException {
        src.flip();
        try {
            while (src.hasRemaining()) {
                SSLEngineResult result = engine.unwrap(src, dst);
                TlsHandshake.runTasks(engine);
                if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
                    throw new EOFException("the peer closed the TLS session");
                }
                if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
                    return HandlerStatus.DIRTY;
                }
                if (result.bytesConsumed() == 0) {
                    break;
                }
            }
            return HandlerStatus.CLEAN;
        } finally {
            src.compact();
        }
    }
}
