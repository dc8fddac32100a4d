package io.carillon.api;

import io.grpc.Metadata;

/**
 * The header that limits a dry run to connected clients, which is fast. {@code carillonctl} sends
 * it to name them before a change.
 */
public final class PreviewHeader {
    public static final Metadata.Key<String> KEY =
            Metadata.Key.of("carillon-preview", Metadata.ASCII_STRING_MARSHALLER);
    public static final String CONNECTIONS = "connections";

    private PreviewHeader() {}
}
