package io.carillon.api.server;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.access.Caller;
import io.carillon.api.access.Login;
import io.carillon.api.access.Permissions;
import io.carillon.api.access.Role;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCall.Listener;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import java.net.SocketAddress;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Lets calls in whose callers have the role for them. Health is for everybody, and the description
 * of the API for everybody on this host and for any role.
 */
final class AuthInterceptor implements ServerInterceptor {
    /** Who calls, for the method that is called. */
    static final Context.Key<Caller> CALLER = Context.key("caller");

    private final Login login;
    private final AdminCounts counts;
    private final Consumer<SocketAddress> known;

    /**
     * @param known told the address of each caller that has shown who it is
     */
    AuthInterceptor(Login login, AdminCounts counts, Consumer<SocketAddress> known) {
        this.login = login;
        this.counts = counts;
        this.known = known;
    }

    @Override
    public <Q, A> Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (isOpen(call, headers)) {
            return next.startCall(call, headers);
        }
        try {
            Caller caller = login.find(headers, call.getAttributes());
            SocketAddress from = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
            if (from != null) {
                known.accept(from);
            }
            AuditedCall<Q, A> audited = new AuditedCall<>(call, caller);
            Listener<Q> method =
                    Contexts.interceptCall(
                            Context.current().withValue(CALLER, caller), audited, headers, next);
            return new Requests<>(method, audited, caller, counts);
        } catch (Refused e) {
            counts.unknown().increment();
            Audit.refused(
                    call.getMethodDescriptor(),
                    Login.text(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)),
                    e);
            refuse(call, e);
            return new Listener<>() {};
        }
    }

    private static boolean isOpen(ServerCall<?, ?> call, Metadata headers) {
        return HealthGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName())
                || (isReflection(call.getMethodDescriptor())
                        && Login.isThisHost(
                                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                                headers));
    }

    private static boolean isReflection(MethodDescriptor<?, ?> method) {
        return ServerReflectionGrpc.SERVICE_NAME.equals(method.getServiceName());
    }

    private static void refuse(ServerCall<?, ?> call, Refused reason) {
        StatusRuntimeException error = Statuses.of(reason);
        Metadata trailers = error.getTrailers();
        call.close(error.getStatus(), trailers == null ? new Metadata() : trailers);
    }

    /** Looks at each request before its method does: what it asks for decides on the role. */
    private static final class Requests<Q, A> extends SimpleForwardingServerCallListener<Q> {
        private final AuditedCall<Q, A> call;
        private final Caller caller;
        private final AdminCounts counts;
        private boolean refused;

        Requests(Listener<Q> method, AuditedCall<Q, A> call, Caller caller, AdminCounts counts) {
            super(method);
            this.call = call;
            this.caller = caller;
            this.counts = counts;
        }

        @Override
        public void onMessage(Q request) {
            MethodDescriptor<Q, A> method = call.getMethodDescriptor();
            Role needed = isReflection(method) ? Role.READ : Permissions.of(method, request);
            call.asks(request, needed);
            if (caller.role().includes(needed)) {
                super.onMessage(request);
                return;
            }
            refused = true;
            counts.notAllowed().increment();
            refuse(
                    call,
                    new Refused(
                            Code.PERMISSION_DENIED,
                            "%s has the role %s, and this call of %s needs %s"
                                    .formatted(
                                            caller.name(),
                                            caller.role(),
                                            method.getBareMethodName(),
                                            needed),
                            Map.of("role", caller.role().toString(), "needed", needed.toString())));
        }

        @Override
        public void onHalfClose() {
            if (!refused) {
                super.onHalfClose();
            }
        }

        @Override
        public void onCancel() {
            call.ended(Status.CANCELLED);
            super.onCancel();
        }
    }
}
