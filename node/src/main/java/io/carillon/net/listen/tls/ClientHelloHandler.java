package io.carillon.net.listen.tls;

import io.carillon.loop.OnEventLoop;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/**
 * Waits for a client's first TLS record, and then replaces itself with an engine that respects the
 * client's {@link RecordLimit}. The engine gets every byte, even if the input is not TLS.
 */
@OnEventLoop
public final class ClientHelloHandler extends ByteToMessageDecoder {
    private static final int HANDSHAKE = 22;
    private static final int LENGTH_AT = 3;
    private static final int HEADER_BYTES = 5;

    private final TlsContext tls;

    public ClientHelloHandler(TlsContext tls) {
        this.tls = tls;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (!in.isReadable(HEADER_BYTES)) {
            return;
        }
        int start = in.readerIndex();
        int length = in.getUnsignedShort(start + LENGTH_AT);
        if (in.getByte(start) != HANDSHAKE || length > RecordLimit.NONE.dataBytesMax()) {
            startEngine(context, RecordLimit.NONE);
        } else if (in.isReadable(HEADER_BYTES + length)) {
            startEngine(context, RecordLimit.read(in.slice(start + HEADER_BYTES, length)));
        }
    }

    private void startEngine(ChannelHandlerContext context, RecordLimit limit) {
        context.pipeline().replace(this, null, tls.newHandler(context.alloc(), limit));
    }
}
