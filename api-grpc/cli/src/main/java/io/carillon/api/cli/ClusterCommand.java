package io.carillon.api.cli;

import io.carillon.api.v1.ClusterServiceGrpc;
import io.carillon.api.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.carillon.api.v1.FinalizeUpgradeRequest;
import io.carillon.api.v1.FinalizeUpgradeResponse;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** The cluster as a whole. */
@Command(
        name = "cluster",
        subcommands = {
            StatusCommand.class,
            SyncCommand.class,
            ClusterBackupCommand.class,
            RebalanceCommand.class
        },
        description = "Shows cluster health, backs up, rebalances and finalizes upgrades.")
final class ClusterCommand {
    @ParentCommand Carillonctl ctl;

    @Command(
            name = "finalize",
            description = {
                "Completes an upgrade by raising the feature level, also on a standalone node.",
                "This enables new features and data formats. Rollback is impossible afterwards."
            })
    void finalizeUpgrade(
            @Option(
                            names = "--dry-run",
                            description = "Only check that all nodes support the new level.")
                    boolean dryRun,
            @Option(names = "--yes", description = "Don't ask on a terminal.") boolean yes) {
        ctl.confirm(yes || dryRun || !ctl.out().screen().terminal(), "Finalizing the upgrade");
        FinalizeUpgradeResponse done =
                stub().finalizeUpgrade(
                                FinalizeUpgradeRequest.newBuilder().setDryRun(dryRun).build());
        String change = dryRun ? "can be raised to" : "is now";
        ctl.out()
                .done(
                        done,
                        "The feature level %s %d."
                                        .formatted(
                                                done.getPreviousFeatureLevel()
                                                                == done.getFeatureLevel()
                                                        ? "is already"
                                                        : change,
                                                done.getFeatureLevel())
                                + done.getChangesList().stream()
                                        .map(line -> " " + line)
                                        .collect(Collectors.joining()));
    }

    private ClusterServiceBlockingStub stub() {
        return ClusterServiceGrpc.newBlockingStub(ctl.calls());
    }
}
