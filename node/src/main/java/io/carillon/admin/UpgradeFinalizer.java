package io.carillon.admin;

import io.carillon.admin.reply.MetadataCalls;
import io.carillon.api.Refused;
import io.carillon.api.v1.FinalizeUpgradeRequest;
import io.carillon.api.v1.FinalizeUpgradeResponse;
import io.carillon.metadata.Capability;
import io.carillon.metadata.FeatureLevel;
import io.carillon.metadata.store.ReplicatedMetadata;
import java.util.List;

/** Raises the feature level at an operator's request. Blocks. */
public record UpgradeFinalizer(ReplicatedMetadata metadata) {
    private static final String BORROWING =
            "At level 3, persistent queues without a configured limit or policy borrow from the disk budget (storage.queueBudget, by default half of the volume) and lose their oldest messages only if they are abandoned when it runs out. Set mqtt.queue.maxMessages to keep fixed limits.";

    public FinalizeUpgradeResponse run(FinalizeUpgradeRequest request) throws Refused {
        int previous = metadata.features().current();
        return FinalizeUpgradeResponse.newBuilder()
                .setPreviousFeatureLevel(previous)
                .addAllChanges(
                        previous < Capability.DISK_BUDGET.level() ? List.of(BORROWING) : List.of())
                .addAllMissingNodes(
                        MetadataCalls.await(metadata.finalizeUpgrade(request.getDryRun())))
                .setFeatureLevel(FeatureLevel.LATEST)
                .build();
    }
}
