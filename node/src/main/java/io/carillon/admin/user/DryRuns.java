package io.carillon.admin.user;

import com.google.protobuf.ByteString;
import io.carillon.api.between.NodeAnswer;
import io.carillon.api.between.PreviewAccess;
import io.carillon.api.server.NodeFanOut;
import io.carillon.api.v1.AccessImpact;
import io.carillon.metadata.MetadataWrite;
import io.grpc.Context;
import io.grpc.Deadline;
import java.util.concurrent.TimeUnit;

/** Asks all nodes which of their clients a write would affect. */
record DryRuns(NodeFanOut nodes) {
    static final int LOSSES_MAX = 1_000;
    private static final long DEFAULT_MILLIS = 20_000;
    private static final long MILLIS_MAX = 300_000;

    AccessImpact impactOf(MetadataWrite write) {
        Deadline deadline = Context.current().getDeadline();
        long millis =
                deadline == null
                        ? DEFAULT_MILLIS
                        : Math.clamp(
                                deadline.timeRemaining(TimeUnit.MILLISECONDS) * 3 / 4,
                                1,
                                MILLIS_MAX);
        byte[] value = write.value();
        var responses =
                nodes.ask(
                        PreviewAccess.newBuilder()
                                .setTable(write.table().name())
                                .setKey(write.key())
                                .setValue(
                                        value == null
                                                ? ByteString.EMPTY
                                                : ByteString.copyFrom(value))
                                .setBudgetMillis(millis * 3 / 4)
                                .build(),
                        millis);
        AccessImpact.Builder all =
                AccessImpact.newBuilder().addAllIncompleteNodes(responses.refusals().keySet());
        for (NodeAnswer answer : responses.answers().values()) {
            AccessImpact part = answer.getAccessImpact();
            all.setClients(all.getClients() + part.getClients())
                    .addAllIncompleteNodes(part.getIncompleteNodesList());
            part.getLossesList().stream()
                    .limit(LOSSES_MAX - (long) all.getLossesCount())
                    .forEach(all::addLosses);
        }
        return all.build();
    }
}
