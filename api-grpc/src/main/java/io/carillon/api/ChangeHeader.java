package io.carillon.api;

import io.grpc.Metadata;

/** The header that adds a call to a change from {@code HistoryService.BeginChange}. */
public final class ChangeHeader {
    public static final Metadata.Key<String> KEY =
            Metadata.Key.of("carillon-change", Metadata.ASCII_STRING_MARSHALLER);

    private ChangeHeader() {}
}
