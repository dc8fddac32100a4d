package io.carillon.api.cli.connect;

import io.carillon.api.access.SocketTable;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/**
 * Finds the local user whose process answered a call. Another user's process might have taken a
 * node's port, and could forward the token to a running node.
 */
final class LocalPeer implements ClientInterceptor {
    private static final int ROOT = 0;

    private volatile Attributes connection = Attributes.EMPTY;

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                connection = getAttributes();
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        };
    }

    /**
     * Ensures that a token is sent only to a user who could read its file.
     *
     * @throws Problem unless the peer runs as the file's owner, this user or root
     */
    void checkMayRead(Path file) {
        try {
            OptionalInt user = user();
            if (user.isEmpty()) {
                throw unclear(file, "the peer is not a process on this host");
            }
            if (!List.of(ROOT, owner(file), owner(Path.of("/proc/self")))
                    .contains(user.getAsInt())) {
                throw unclear(
                        file,
                        "the peer process runs as user ID "
                                + Integer.toUnsignedString(user.getAsInt())
                                + ", which may not read the file");
            }
        } catch (IOException e) {
            throw unclear(file, "cannot determine the owner of the peer process: " + e);
        }
    }

    private OptionalInt user() throws IOException {
        return connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress there
                        && connection.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)
                                instanceof InetSocketAddress here
                ? SocketTable.userOf(there, here)
                : OptionalInt.empty();
    }

    private static int owner(Path file) throws IOException {
        return (int) Files.getAttribute(file, "unix:uid");
    }

    private static Problem unclear(Path file, String cause) {
        return new Problem(
                Problem.Kind.NOT_LOGGED_IN,
                "the server requested the token in "
                        + file
                        + ", but it was not sent: "
                        + cause
                        + ". If you trust this server, pass the token explicitly: --token-file "
                        + file);
    }
}
