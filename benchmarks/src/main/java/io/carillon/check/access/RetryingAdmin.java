package io.carillon.check.access;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.carillon.api.v1.ConnectorServiceGrpc;
import io.carillon.api.v1.PutConnectorRequest;
import io.carillon.check.load.LoadContext;
import io.carillon.testing.HarnessException;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A workload's calls to the admin API of random nodes. Blocks.
 *
 * @param subject what the workload manages
 * @param option turns the workload off
 */
public record RetryingAdmin(LoadContext context, AccessAdmin admin, String subject, String option) {
    private static final int TIMEOUT_SECONDS = 8;
    private static final int ATTEMPTS = 30;

    public static PutConnectorRequest definition(String name, Map<String, Object> keys) {
        Struct.Builder config = Struct.newBuilder();
        keys.forEach(
                (key, value) ->
                        config.putFields(
                                key, Value.newBuilder().setStringValue(value.toString()).build()));
        return PutConnectorRequest.newBuilder().setName(name).setConfig(config).build();
    }

    public <T> T retry(Function<Channel, T> request, Predicate<T> done)
            throws InterruptedException {
        String last = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                T response = call(request);
                if (done.test(response)) {
                    return response;
                }
                last = "the change is not in effect on all nodes";
            } catch (StatusRuntimeException e) {
                last = String.valueOf(e.getMessage());
            }
            TimeUnit.SECONDS.sleep(1);
        }
        throw new HarnessException(
                "cannot manage "
                        + subject
                        + ": "
                        + last
                        + "; see the nodes' logs, or use "
                        + option);
    }

    public <T> T call(Function<Channel, T> request) {
        int node = context.brokers().pickRandom(ThreadLocalRandom.current());
        return admin.call(context.brokers().address(node).getAddress(), request);
    }

    public static ConnectorServiceGrpc.ConnectorServiceBlockingStub connectors(Channel channel) {
        return timed(ConnectorServiceGrpc.newBlockingStub(channel));
    }

    public static <S extends AbstractStub<S>> S timed(S stub) {
        return stub.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
