package io.carillon.net.listen.proxy;

import io.carillon.loop.OnEventLoop;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.handler.codec.haproxy.HAProxyProtocolException;
import io.netty.util.ReferenceCountUtil;

/**
 * Decodes the PROXY protocol header, version 1 or 2, at the start of a connection. Later bytes pass
 * through unchanged. Source: The PROXY protocol, versions 1 and 2, section 2.
 */
@OnEventLoop
final class ProxyHeader extends HAProxyMessageDecoder {
    /**
     * The limit for a version 2 header's fields beyond the addresses, such as names and a
     * certificate.
     */
    private static final int EXTRA_BYTES_MAX = 8 << 10;

    private static final byte VERSION_1 = 'P';
    private static final byte VERSION_2 = '\r';

    private boolean begun;

    ProxyHeader() {
        super(EXTRA_BYTES_MAX);
    }

    /** Rejects another protocol at its first byte. The decoder would wait for the end of a line. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        if (!begun && message instanceof ByteBuf bytes && bytes.isReadable()) {
            begun = true;
            byte first = bytes.getByte(bytes.readerIndex());
            if (first != VERSION_1 && first != VERSION_2) {
                ReferenceCountUtil.release(message);
                context.fireExceptionCaught(
                        new HAProxyProtocolException("no PROXY header received"));
                return;
            }
        }
        super.channelRead(context, message);
    }
}
