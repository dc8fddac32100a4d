package io.carillon.cluster.link.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.PendingWriteQueue;
import io.netty.handler.ssl.SslContext;
import java.nio.channels.ClosedChannelException;
import org.jspecify.annotations.Nullable;

/**
 * Puts TLS under a plaintext server if the client begins with a handshake. Unlike Netty's {@code
 * OptionalSslHandler} it holds writes until then, since an HTTP/2 server speaks first.
 */
final class OptionalTls extends ChannelDuplexHandler {
    private static final byte HANDSHAKE_RECORD = 22;

    private final SslContext tls;
    private @Nullable PendingWriteQueue held;

    OptionalTls(SslContext tls) {
        this.tls = tls;
    }

    @Override
    public void write(ChannelHandlerContext context, Object data, ChannelPromise promise) {
        held(context).add(data, promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object data) {
        ByteBuf bytes = (ByteBuf) data;
        if (bytes.getByte(bytes.readerIndex()) == HANDSHAKE_RECORD) {
            context.pipeline().addBefore(context.name(), null, tls.newHandler(context.alloc()));
        }
        held(context).removeAndWriteAll();
        context.flush();
        context.pipeline().remove(this).fireChannelRead(data);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        held(context).removeAndFailAll(new ClosedChannelException());
    }

    private PendingWriteQueue held(ChannelHandlerContext context) {
        if (held == null) {
            held = new PendingWriteQueue(context);
        }
        return held;
    }
}
