package io.carillon.net.listen.proxy;

import io.carillon.loop.OnEventLoop;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.handler.codec.haproxy.HAProxyProtocolException;
import io.netty.util.ReferenceCountUtil;

/**
 * Decodes the header of the PROXY protocol, version 1 or 2, that begins a connection; what follows
 * is handed on as it is. Source: The PROXY protocol, versions 1 and 2, section 2.
 */
@OnEventLoop
final class ProxyHeader extends HAProxyMessageDecoder {
    /** What a header of version 2 may hold beside addresses: names, and perhaps a certificate. */
    private static final int EXTRA_BYTES_MAX = 8 << 10;

    private static final byte VERSION_1 = 'P';
    private static final byte VERSION_2 = '\r';

    private boolean begun;

    ProxyHeader() {
        super(EXTRA_BYTES_MAX);
    }

    /** The decoder would wait for a line's end where somebody speaks something else. */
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
