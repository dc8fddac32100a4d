package io.carillon.config.listener;

import io.carillon.config.schema.BindAddress;
import java.util.Optional;

/**
 * One place where clients connect.
 *
 * @param path of WebSocket's handshake request; unused by the other types
 * @param tls present exactly for the types with TLS
 * @param proxy present if clients come through proxies that say who they are
 */
public record ListenerConfig(
        String name,
        ListenerType type,
        BindAddress bind,
        String path,
        Optional<TlsConfig> tls,
        Optional<ProxyConfig> proxy) {

    /**
     * True if it, or its proxies, ask clients for a certificate, so that they can connect without a
     * password.
     */
    public boolean asksForCertificates() {
        return proxy.isPresent() && proxy.get().certificates()
                || tls.isPresent() && tls.get().clientAuth() != ClientAuth.NONE;
    }
}
