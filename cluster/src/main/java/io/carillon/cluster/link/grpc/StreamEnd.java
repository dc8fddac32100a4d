package io.carillon.cluster.link.grpc;

import io.carillon.cluster.link.frame.Frame;
import io.carillon.cluster.link.frame.PeerConnection;
import io.carillon.loop.Loop;
import io.grpc.Status;
import javax.net.ssl.SSLException;

/**
 * Handles gRPC's events for either end of a stream: pass it on, on the loop, until this end has
 * closed. That the stream has ended is told from a task of its own, since gRPC may say so in the
 * middle of a call to it.
 */
final class StreamEnd {
    private final Loop loop;
    private PeerConnection.Listener listener;

    StreamEnd(Loop loop, PeerConnection.Listener listener) {
        this.loop = loop;
        this.listener = listener;
    }

    void message(Frame frame) {
        loop.assertInside();
        long start = System.nanoTime();
        PeerConnection.Listener receiver = listener;
        receiver.received(((ReceivedFrame) frame).buffer());
        if (loop instanceof NettyLoop netty) {
            netty.finished(receiver, start);
        }
    }

    void ready() {
        loop.assertInside();
        listener.ready();
    }

    void ended(String reason) {
        loop.offer(() -> listener.closed(reason)); // where it has stopped nobody listens
    }

    void listenNoMore() {
        listener = PeerConnection.NOBODY;
    }

    static String reason(Status status) {
        Throwable cause = status.getCause();
        if (cause == null) {
            String description = status.getDescription();
            return description == null ? status.getCode().toString() : description;
        }
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof SSLException) {
                return "TLS failure: " + innermost(cause);
            }
        }
        return innermost(cause);
    }

    /** The innermost cause says most: "Connection refused", say. */
    static String innermost(Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String message = cause.getMessage();
        return message == null ? cause.toString() : message;
    }
}
