package io.carillon.cluster.link.grpc;

import io.carillon.cluster.link.frame.Frame;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Recognizes a release below feature level 3, which serves links but no single calls. */
record ReleaseProbe(Channels channels) {
    private static final long SECONDS_MAX = 5;

    private record Response(Status.Code code, Attributes connection) {}

    /**
     * Blocks. A link on the same connection rules out a relay to another service with a node's
     * certificate, such as the admin API.
     */
    boolean findsOlderRelease(InetSocketAddress address) {
        ManagedChannel channel = channels.open(address, 0);
        try {
            Response call = attempt(channel, LinkMethod.CALL);
            return call.code() == Status.Code.UNIMPLEMENTED
                    && attempt(channel, LinkMethod.STREAM)
                            .equals(new Response(Status.Code.OK, call.connection()));
        } finally {
            channel.shutdownNow();
        }
    }

    private static Response attempt(ManagedChannel channel, MethodDescriptor<Frame, Frame> method) {
        CompletableFuture<Response> response = new CompletableFuture<>();
        ClientCall<Frame, Frame> call = channel.newCall(method, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onHeaders(Metadata headers) {
                        response.complete(new Response(Status.Code.OK, call.getAttributes()));
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        response.complete(new Response(status.getCode(), call.getAttributes()));
                    }
                },
                new Metadata());
        if (method.getType().clientSendsOneMessage()) {
            call.sendMessage(new ReceivedFrame(new byte[0]));
            call.halfClose();
        }
        Response timeout = new Response(Status.Code.DEADLINE_EXCEEDED, Attributes.EMPTY);
        return response.completeOnTimeout(timeout, SECONDS_MAX, TimeUnit.SECONDS).join();
    }
}
