package io.carillon.cluster.membership;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Requests on the links' port, with its TLS, between nodes that need not be members. On the cluster
 * loop.
 */
public interface PeerCalls {
    /** A connection for one request at a time. It must be closed after a failure. */
    interface Connection {
        /** Completes on any thread, or never if the peer hangs. */
        CompletionStage<byte[]> call(byte[] request);

        void close();
    }

    Connection open(HostPort address);

    /** Answers requests from now on. The handler rejects one by returning nothing. */
    void serve(Function<byte[], Optional<byte[]>> handler);
}
