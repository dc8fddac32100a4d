package io.carillon.auth;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The health of a source of signing keys, or of an introspection endpoint.
 *
 * @param failure why the last request failed; null if it succeeded
 * @param keysAge since the last successful fetch, or since the start; null for introspection
 */
public record ProviderStatus(@Nullable String failure, @Nullable Duration keysAge) {}
