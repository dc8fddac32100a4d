package io.carillon.api.server;

import com.google.protobuf.MessageOrBuilder;
import io.carillon.api.access.Audit;
import io.carillon.api.access.Caller;
import io.carillon.api.access.Role;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Logs a call when it ends, if it was refused or needs more than the read role. */
final class AuditedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
    private final Caller caller;
    private final AtomicReference<@Nullable MessageOrBuilder> unwritten = new AtomicReference<>();

    private volatile boolean readOnly;

    AuditedCall(ServerCall<Q, A> call, Caller caller) {
        super(call);
        this.caller = caller;
    }

    void asks(Q request, Role needed) {
        readOnly = needed == Role.READ;
        if (request instanceof MessageOrBuilder message) {
            unwritten.set(message);
        }
    }

    /** Writes the audit line, once. */
    void ended(Status status) {
        MessageOrBuilder request = unwritten.getAndSet(null);
        boolean refused =
                status.getCode() == Status.Code.UNAUTHENTICATED
                        || status.getCode() == Status.Code.PERMISSION_DENIED;
        if (request != null && (refused || !readOnly)) {
            Audit.write(caller, getMethodDescriptor(), request, status);
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        ended(status);
        super.close(status, trailers);
    }
}
