package io.carillon.cluster.link.grpc;

import io.carillon.cluster.link.PeerLinks;
import io.carillon.cluster.link.frame.Frame;
import io.carillon.cluster.link.frame.PeerConnection;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.net.SocketAddress;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The server's end of a gRPC stream that a peer has opened. */
final class AcceptedStream implements PeerConnection {
    private final ServerCall<Frame, Frame> call;
    private final Consumer<SocketAddress> known;
    private @Nullable StreamEnd end;
    private boolean closed;

    private AcceptedStream(ServerCall<Frame, Frame> call, Consumer<SocketAddress> known) {
        this.call = call;
        this.known = known;
    }

    /**
     * Accepts a new stream, and returns the listener for its gRPC events.
     *
     * @param known gets the peer's address once the peer has identified itself
     */
    static ServerCall.Listener<Frame> take(
            ServerCall<Frame, Frame> call, PeerLinks links, Consumer<SocketAddress> known) {
        call.sendHeaders(new Metadata());
        AcceptedStream connection = new AcceptedStream(call, known);
        StreamEnd end = new StreamEnd(links.loop(), links.accept(connection));
        connection.end = end;
        return new ServerCall.Listener<Frame>() {
            @Override
            public void onMessage(Frame frame) {
                end.message(frame);
            }

            @Override
            public void onReady() {
                end.ready();
            }

            @Override
            public void onHalfClose() {
                end.ended("the peer closed the connection");
                connection.finish(Status.OK);
            }

            @Override
            public void onCancel() {
                connection.closed = true;
                end.ended("the connection was lost");
            }
        };
    }

    @Override
    public boolean isReady() {
        return !closed && call.isReady();
    }

    @Override
    public void send(Frame frame) {
        if (!closed) {
            call.sendMessage(frame);
        }
    }

    @Override
    public void request() {
        if (!closed) {
            call.request(1);
        }
    }

    @Override
    public void close(@Nullable Frame last) {
        if (closed) {
            return;
        }
        if (last != null) {
            send(last);
        }
        if (end != null) {
            end.listenNoMore();
        }
        finish(Status.OK.withDescription("the peer has closed the connection"));
    }

    @Override
    public void known() {
        SocketAddress from = address();
        if (from != null) {
            known.accept(from);
        }
    }

    @Override
    public String remote() {
        return String.valueOf(address());
    }

    private @Nullable SocketAddress address() {
        return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
    }

    private void finish(Status status) {
        if (!closed) {
            closed = true;
            call.close(status, new Metadata());
        }
    }
}
