package io.carillon.api.cli;

import io.carillon.api.cli.output.Output;
import io.carillon.api.cli.output.Progress;
import io.carillon.api.cli.output.Table;
import io.carillon.api.cli.output.Texts;
import io.carillon.api.v1.BackupProgress;
import io.carillon.api.v1.BackupRequest;
import io.carillon.api.v1.ListBackupsRequest;
import io.carillon.api.v1.ListBackupsResponse;
import io.carillon.api.v1.MaintenanceServiceGrpc;
import io.carillon.api.v1.StoredBackup;
import java.nio.file.Path;
import java.util.Iterator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Creates and restores backups of a node's data. */
@Command(
        name = "backup",
        description = {
            "Creates a consistent online backup on a node's own disk.",
            "To name a backup list or restore: carillonctl backup -- list"
        })
final class BackupCommand implements Runnable {
    @ParentCommand Carillonctl ctl;

    @Parameters(
            paramLabel = "FOLDER",
            description = "New directory under the node's storage.backupDir.")
    String folder;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            defaultValue = "",
            description = "Target node (default: the called node).")
    String node;

    @Command(description = "Lists the backups on a node's disk, newest first.")
    void list(
            @Mixin WatchOptions look,
            @Option(
                            names = "--node",
                            paramLabel = "NODE",
                            defaultValue = "",
                            description = "Target node (default: the called node).")
                    String of) {
        look.run(
                ctl,
                () -> {
                    ListBackupsResponse found =
                            MaintenanceServiceGrpc.newBlockingStub(ctl.calls())
                                    .listBackups(
                                            ListBackupsRequest.newBuilder().setNode(of).build());
                    Table table =
                            new Table("!BACKUP", "MADE", ">SIZE", "NODE", "-VERSION", "!PATH");
                    for (StoredBackup each : found.getBackupsList()) {
                        table.row(
                                each.getName(),
                                Texts.time(each.getMade()),
                                Texts.bytes(each.getBytes()),
                                each.getNode(),
                                each.getVersion(),
                                each.getPath());
                    }
                    ctl.out().show(found, table);
                });
    }

    @Command(
            description = {
                "Restores a backup to a stopped node, leaving the backup unchanged. Works on local files:"
                        + " run it on the node's host as the node's user.",
                "The replaced data is kept as another backup."
            })
    void restore(
            @Parameters(
                            paramLabel = "BACKUP",
                            description = "Backup name under DIR/backups, or a path.")
                    String backup,
            @Option(
                            names = "--data-dir",
                            paramLabel = "DIR",
                            defaultValue = "./data",
                            description = "The node's node.dataDir (./data).")
                    Path dataDir) {
        Restoration.Done done = new Restoration(dataDir, backup).run();
        Output out = ctl.out();
        out.raw("Restored %s from %s. Start the node.%n".formatted(done.dataDir(), done.backup()));
        if (done.replaced() != null) {
            out.raw(
                    "The previous data is in %s; delete it once you have verified the restore.%n"
                            .formatted(done.replaced()));
        }
        if (done.isOfCluster()) {
            out.note(
                    "This backup is from a cluster node. If any other node survives, start this one with an"
                            + " empty data directory instead, and its replicas will be rebuilt. If all nodes are lost, see"
                            + " Disaster recovery in the manual.");
        }
    }

    @Override
    public void run() {
        Iterator<BackupProgress> all =
                MaintenanceServiceGrpc.newBlockingStub(ctl.calls())
                        .backup(BackupRequest.newBuilder().setNode(node).setFolder(folder).build());
        Output out = ctl.out();
        BackupProgress last = BackupProgress.getDefaultInstance();
        try (Progress progress = new Progress(out)) {
            while (all.hasNext()) {
                last = all.next();
                if (out.isForPeople() && out.screen().terminal()) {
                    progress.done(
                            last.getPath().isEmpty() ? 0 : 1, 1, Texts.bytes(last.getBytes()));
                }
            }
        }
        out.done(last, "Copied " + Texts.bytes(last.getBytes()) + " to " + last.getPath() + ".");
    }
}
