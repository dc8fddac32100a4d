package io.carillon.api.server;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.between.NodeQuestion;
import io.carillon.api.v1.ImportResult;
import io.carillon.api.v1.ImportResult.Outcome;
import io.carillon.api.v1.ImportServiceGrpc.ImportServiceImplBase;
import io.carillon.api.v1.ImportStateRequest;
import io.carillon.api.v1.ImportStateResponse;
import io.grpc.stub.StreamObserver;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * State of other brokers: all nodes are asked, and each takes what is of the shards that it leads.
 */
final class ImportApi extends ImportServiceImplBase {
    private static final int ITEMS_MAX = 1_000;

    private final NodeFanOut nodes;

    ImportApi(NodeFanOut nodes) {
        this.nodes = nodes;
    }

    @Override
    public void importState(
            ImportStateRequest request, StreamObserver<ImportStateResponse> caller) {
        Reply.one(caller, () -> store(request));
    }

    private ImportStateResponse store(ImportStateRequest request) throws Refused {
        if (request.getSessionsCount() + request.getRetainedCount() > ITEMS_MAX) {
            throw new Refused(
                    Code.INVALID_ARGUMENT,
                    "a call accepts at most "
                            + ITEMS_MAX
                            + " sessions and retained messages; split the request");
        }
        NodeFanOut.Said said =
                nodes.ask(NodeQuestion.newBuilder().setImportState(request).build()).understood();
        ImportStateResponse.Builder merged = ImportStateResponse.newBuilder();
        for (int i = 0; i < request.getSessionsCount(); i++) {
            merged.addSessions(result(said, ImportStateResponse::getSessionsList, i));
        }
        for (int i = 0; i < request.getRetainedCount(); i++) {
            merged.addRetained(result(said, ImportStateResponse::getRetainedList, i));
        }
        return merged.build();
    }

    /**
     * The best that a node says: one whose leadership is ending may refuse what the next one takes.
     */
    private static ImportResult result(
            NodeFanOut.Said said,
            Function<ImportStateResponse, List<ImportResult>> results,
            int index) {
        return said.answers().values().stream()
                .map(answer -> results.apply(answer.getImported()).get(index))
                .filter(result -> result.getOutcome() != Outcome.OUTCOME_UNSPECIFIED)
                .min(Comparator.comparingInt(ImportResult::getOutcomeValue))
                .orElseGet(() -> unanswered(said));
    }

    private static ImportResult unanswered(NodeFanOut.Said said) {
        String reason =
                said.refusals().entrySet().stream()
                        .map(each -> each.getKey() + ": " + each.getValue().getMessage())
                        .findFirst()
                        .orElse("its shard has no leader");
        return ImportResult.newBuilder().setOutcome(Outcome.REFUSED).setReason(reason).build();
    }
}
