package io.carillon.net.listen.channel;

import java.util.concurrent.atomic.LongAdder;

/**
 * The listeners' counters, which only increase. Thread-safe.
 *
 * @param acceptFailures failed accept calls
 * @param refusals connections over a limit
 * @param overRate connections over their address's rate limit
 * @param tlsFailures failed handshakes
 * @param webSocketRefusals HTTP requests that opened no WebSocket
 * @param proxyRefusals connections without a PROXY header from a trusted proxy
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
