package io.carillon.net.listen.limit;

import io.carillon.loop.OnEventLoop;
import io.carillon.timing.ThrottledLog;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Guards a listening socket. When accepting fails, as it does without a free file descriptor, it
 * pauses for a second instead of retrying at once, and logs at most once a minute. Clients wait in
 * the kernel's queue meanwhile.
 */
@OnEventLoop
public final class AcceptGuard extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.net.listen");
    private static final long PAUSE_MILLIS = 1_000;

    private final String listener;
    private final LongAdder failures;
    private final ThrottledLog line = new ThrottledLog();

    public AcceptGuard(String listener, LongAdder failures) {
        this.listener = listener;
        this.failures = failures;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        failures.increment();
        context.channel().config().setAutoRead(false);
        context.executor()
                .schedule(
                        () -> context.channel().config().setAutoRead(true),
                        PAUSE_MILLIS,
                        TimeUnit.MILLISECONDS);
        if (line.isDue()) {
            LOG.warn(
                    "listener {} cannot accept connections: {}; retrying every second. If file descriptors are"
                            + " exhausted, raise the limit of open files (ulimit -n) or lower mqtt.maxConnections",
                    listener,
                    cause.getMessage());
        }
    }
}
