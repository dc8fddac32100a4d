package io.carillon.cluster.link.grpc;

import io.carillon.cluster.link.frame.Frame;
import io.carillon.cluster.link.frame.PeerConnection;
import io.carillon.loop.Loop;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The client's end of a gRPC stream, which has a channel of its own. */
final class DialledStream implements PeerConnection {
    /** The stream is not ready while gRPC buffers this much, which suffices to fill a socket. */
    private static final int UNWRITTEN_BYTES = 256 << 10;

    private static final long LINGER_MILLIS = 1_000;

    private final Loop loop;
    private final ManagedChannel channel;
    private final ClientCall<Frame, Frame> call;
    private final String remote;
    private final StreamEnd end;
    private boolean closed;

    DialledStream(
            Loop loop, ManagedChannel channel, String remote, PeerConnection.Listener listener) {
        this.loop = loop;
        this.channel = channel;
        this.remote = remote;
        this.end = new StreamEnd(loop, listener);
        this.call =
                channel.newCall(
                        LinkMethod.STREAM,
                        CallOptions.DEFAULT.withOnReadyThreshold(UNWRITTEN_BYTES));
    }

    void open(Consumer<Status> whenClosed) {
        call.start(
                new ClientCall.Listener<Frame>() {
                    @Override
                    public void onMessage(Frame frame) {
                        end.message(frame);
                    }

                    @Override
                    public void onReady() {
                        end.ready();
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        whenClosed.accept(status);
                        end.ended(StreamEnd.reason(status));
                        channel.shutdownNow();
                    }
                },
                new Metadata());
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
        closed = true;
        end.listenNoMore();
        // Unrequested frames would stay in gRPC's buffers after the peer has ended the call.
        call.request(Integer.MAX_VALUE);
        if (last == null) {
            channel.shutdownNow();
        } else {
            call.halfClose();
            channel.shutdown();
            loop.schedule(LINGER_MILLIS, channel::shutdownNow);
        }
    }

    @Override
    public String remote() {
        return remote;
    }
}
