package io.carillon.api.http;

import io.carillon.api.access.TrustedProxies;
import java.net.InetSocketAddress;

/**
 * The settings of the HTTP listener.
 *
 * @param orFreePort whether to use any free port if that one is taken
 * @param requestRate the limit of calls per second from one address
 */
public record HttpSettings(
        InetSocketAddress bind,
        boolean orFreePort,
        int bodyBytesMax,
        int requestRate,
        TrustedProxies proxies) {}
