package io.carillon.config.auth;

import io.carillon.config.schema.ServiceUrl;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A service that is asked over HTTP.
 *
 * @param authority PEM file of who signs its certificate; empty for those that Java knows
 * @param timeoutMillis for a whole answer
 * @param type decides what is secret in its URLs
 */
public record RemoteConfig(URI url, Optional<Path> authority, long timeoutMillis, ServiceUrl type) {
    public RemoteConfig(URI url, Optional<Path> authority, long timeoutMillis) {
        this(url, authority, timeoutMillis, ServiceUrl.TYPE);
    }

    @Override
    public String toString() {
        return type.display(url);
    }
}
