package io.carillon.api.http;

import io.carillon.api.access.TrustedProxies;
import java.net.InetSocketAddress;

/**
 * The listener for HTTP.
 *
 * @param orFreePort whether any port will do if that one is taken
 * @param requestRate the most calls a second from one address
 */
public record HttpSettings(
        InetSocketAddress bind,
        boolean orFreePort,
        int bodyBytesMax,
        int requestRate,
        TrustedProxies proxies) {}
