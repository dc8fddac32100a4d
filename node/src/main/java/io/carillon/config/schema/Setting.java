package io.carillon.config.schema;

import org.jspecify.annotations.Nullable;

/**
 * A key's path and its unvalidated text from one source.
 *
 * @param text null if a file names the key without a value
 */
public record Setting(String path, @Nullable String text, Origin origin) {}
