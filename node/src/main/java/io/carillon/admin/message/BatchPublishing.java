package io.carillon.admin.message;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.v1.BatchMessage;
import io.carillon.api.v1.PublishBatchRequest;
import io.carillon.api.v1.PublishBatchResponse;
import io.carillon.api.v1.PublishRequest;
import io.carillon.api.v1.PublishResult;
import io.carillon.auth.Identity;
import io.carillon.session.PublishOutcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Routes all messages of a batch before it waits, so that they share disk syncs. Blocks. */
record BatchPublishing(Publishing publishing, @Nullable Identity user) {
    private static final int MESSAGES_MAX = 1_000;
    private static final long TIMEOUT_SECONDS = 10;
    private static final PublishResult TIMED_OUT =
            failure(
                    new Refused(
                            Code.DEADLINE_EXCEEDED,
                            "not confirmed in time; it may still be delivered, so publishing it again can cause a duplicate"));

    PublishBatchResponse publish(PublishBatchRequest request) throws Refused {
        int count = request.getMessagesCount();
        if (count == 0 || count > MESSAGES_MAX) {
            throw new Refused(
                    Code.INVALID_ARGUMENT,
                    "the batch has " + count + " messages; send between 1 and " + MESSAGES_MAX);
        }
        List<CompletableFuture<PublishResult>> started =
                request.getMessagesList().stream().map(this::start).toList();
        List<PublishResult> results = started.stream().map(CompletableFuture::join).toList();
        long failed = results.stream().filter(each -> !each.getError().isEmpty()).count();
        return PublishBatchResponse.newBuilder()
                .addAllResults(results)
                .setFailed((int) failed)
                .build();
    }

    private CompletableFuture<PublishResult> start(BatchMessage message) {
        try {
            Publishing.Pending pending = publishing.start(request(message), user);
            return pending.outcome()
                    .thenCombine(pending.matched(), this::result)
                    .completeOnTimeout(TIMED_OUT, TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (Refused e) {
            return CompletableFuture.completedFuture(failure(e));
        }
    }

    private PublishResult result(PublishOutcome outcome, boolean matched) {
        try {
            publishing.check(outcome);
            return PublishResult.newBuilder().setCode(Code.OK.name()).setMatched(matched).build();
        } catch (Refused e) {
            return failure(e);
        }
    }

    private static PublishResult failure(Refused cause) {
        return PublishResult.newBuilder()
                .setCode(cause.code().name())
                .setError(cause.getMessage())
                .build();
    }

    private static PublishRequest request(BatchMessage message) {
        PublishRequest.Builder request =
                PublishRequest.newBuilder()
                        .setTopic(message.getTopic())
                        .setPayload(message.getPayload())
                        .setQos(message.hasQos() ? message.getQos() : 1)
                        .setRetain(message.getRetain())
                        .setContentType(message.getContentType())
                        .setResponseTopic(message.getResponseTopic())
                        .setCorrelationData(message.getCorrelationData())
                        .addAllUserProperties(message.getUserPropertiesList());
        if (message.hasExpiry()) {
            request.setExpiry(message.getExpiry());
        }
        return request.build();
    }
}
