package io.carillon.config.auth;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A service that is asked over HTTP.
 *
 * @param authority PEM file of who signs its certificate; empty for those that Java knows
 * @param timeoutMillis for a whole answer
 */
public record RemoteConfig(URI url, Optional<Path> authority, long timeoutMillis) {}
