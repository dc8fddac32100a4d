package io.carillon.net.connect;

import io.carillon.loop.AnyThread;
import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * The TCP connections that have not sent CONNECT. At the connection limit, an overdue one gives its
 * place to a new client.
 */
@AnyThread
public final class StalledSockets {
    private static final long SILENT_MILLIS_MAX = 1_000;

    // With their deadlines, which are in order within each map.
    private final LinkedHashMap<Channel, Long> silent = new LinkedHashMap<>();
    private final LinkedHashMap<Channel, Long> handshaking = new LinkedHashMap<>();

    synchronized void opened(Channel channel) {
        if (channel instanceof DuplexChannel) {
            silent.put(channel, nowMillis(channel) + SILENT_MILLIS_MAX);
        }
    }

    /** A TLS handshake gets longer, or clients on slow links would keep evicting each other. */
    synchronized void handshakeStarted(Channel channel, long connectTimeoutMillis) {
        silent.remove(channel);
        handshaking.put(channel, nowMillis(channel) + connectTimeoutMillis / 2);
    }

    synchronized void remove(Channel channel) {
        silent.remove(channel);
        handshaking.remove(channel);
    }

    /** Returns false if none is overdue. */
    public synchronized boolean evictOne() {
        return evictFrom(silent) || evictFrom(handshaking);
    }

    private static boolean evictFrom(SequencedMap<Channel, Long> sockets) {
        Map.Entry<Channel, Long> oldest = sockets.firstEntry();
        if (oldest == null || nowMillis(oldest.getKey()) < oldest.getValue()) {
            return false;
        }
        Channel channel = sockets.pollFirstEntry().getKey();
        channel.eventLoop().execute(() -> channel.pipeline().fireUserEventTriggered(new Evicted()));
        return true;
    }

    private static long nowMillis(Channel channel) {
        return TimeUnit.NANOSECONDS.toMillis(channel.eventLoop().ticker().nanoTime());
    }

    /** The pipeline event for a connection that has lost its place. */
    public record Evicted() {}
}
