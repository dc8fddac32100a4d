package io.carillon.net.listen.channel;

import java.util.concurrent.atomic.LongAdder;

/**
 * The counters of listeners. Each only ever grows; any thread.
 *
 * @param acceptFailures times that the system refused to accept a connection
 * @param refusals connections over the limit
 * @param overRate connections that came too soon after others from their address
 * @param tlsFailures handshakes that failed
 * @param webSocketRefusals HTTP requests that opened no WebSocket
 * @param proxyRefusals connections without a PROXY header of a trusted proxy
 */
public record ListenCounts(
        LongAdder acceptFailures,
        LongAdder refusals,
        LongAdder overRate,
        LongAdder tlsFailures,
        LongAdder webSocketRefusals,
        LongAdder proxyRefusals,
        HandshakeFailures handshakes) {

    public ListenCounts() {
        this(
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new HandshakeFailures());
    }
}
