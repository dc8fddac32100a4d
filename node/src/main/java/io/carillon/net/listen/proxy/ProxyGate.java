package io.carillon.net.listen.proxy;

import io.carillon.address.Network;
import io.carillon.config.listener.ProxyConfig;
import io.carillon.loop.OnEventLoop;
import io.carillon.net.listen.channel.ClientAddress;
import io.carillon.timing.ThrottledLog;
import io.netty.channel.Channel;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands at a listener behind proxies: only they may connect, and each of their connections has to
 * begin with a PROXY header. Who is refused is told nothing.
 */
@OnEventLoop
public final class ProxyGate {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.net.listen");

    private final String listener;
    private final ProxyConfig config;
    private final long timeoutMillis;
    private final LongAdder refusals;
    private final ThrottledLog strangers = new ThrottledLog();
    private final ThrottledLog headers = new ThrottledLog();

    /**
     * The entrance of one listener.
     *
     * @param timeoutMillis how long a header may take
     */
    public ProxyGate(String listener, ProxyConfig config, long timeoutMillis, LongAdder refusals) {
        this.listener = listener;
        this.config = config;
        this.timeoutMillis = timeoutMillis;
        this.refusals = refusals;
    }

    /** True if a channel comes from a proxy; it is closed if not. */
    public boolean admits(Channel channel) {
        for (Network network : config.networks()) {
            if (network.has(channel.remoteAddress())) {
                return true;
            }
        }
        refusals.increment();
        if (strangers.isDue()) {
            LOG.warn(
                    "listener {} rejected {}: it is not a trusted proxy in listeners.{}.proxy.networks; similar"
                            + " messages are suppressed for a minute",
                    listener,
                    ClientAddress.text(channel.remoteAddress()),
                    listener);
        }
        channel.close();
        return false;
    }

    /**
     * Reads the header of a channel.
     *
     * @param opened builds the pipeline above, once it is known who the client is
     */
    public void read(Channel channel, Runnable opened) {
        channel.pipeline()
                .addLast(
                        new ProxyHeader(),
                        new ProxyHeaderOutcome(this, config.certificates(), timeoutMillis, opened));
    }

    /** The header is missing or no good. */
    void refuse(Channel channel, String cause) {
        refusals.increment();
        if (headers.isDue()) {
            LOG.warn(
                    "listener {} closed a connection from proxy {}: {}; similar messages are suppressed for a minute",
                    listener,
                    ClientAddress.text(channel.remoteAddress()),
                    cause);
        }
        channel.close();
    }
}
