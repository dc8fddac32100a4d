package io.carillon.config.listener;

import io.carillon.address.Network;
import java.util.List;

/**
 * The proxies in front of a listener. Each connection begins with a PROXY header, version 1 or 2,
 * that says who the client is.
 *
 * @param networks where they are; nobody else can connect
 * @param certificates whether they are believed who a client is by its certificate
 */
public record ProxyConfig(List<Network> networks, boolean certificates) {
    public ProxyConfig {
        networks = List.copyOf(networks);
    }
}
