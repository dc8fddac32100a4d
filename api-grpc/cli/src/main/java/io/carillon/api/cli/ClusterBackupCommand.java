package io.carillon.api.cli;

import io.carillon.api.Checksum;
import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.output.Output;
import io.carillon.api.cli.output.Progress;
import io.carillon.api.cli.output.Texts;
import io.carillon.api.v1.BackupChunk;
import io.carillon.api.v1.BackupClusterRequest;
import io.carillon.api.v1.BackupServiceGrpc;
import io.carillon.api.v1.BackupSummary;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "backup",
        description = {
            "Streams a backup of all shards to a local file while the cluster serves.",
            "Restore it into any number of nodes and shards with: carillon --restore FILE"
        })
final class ClusterBackupCommand implements Runnable {
    @ParentCommand ClusterCommand cluster;

    @Parameters(paramLabel = "FILE", description = "New ZIP file; it appears once it is complete.")
    Path file;

    @Override
    public void run() {
        Path target = file.toAbsolutePath();
        Path directory = target.getParent();
        if (directory == null || Files.exists(target)) {
            throw new Problem(target + " already exists; choose another file name");
        }
        try {
            // Readable by its owner only, as it will hold payloads and password hashes.
            Path partial = Files.createTempFile(directory, "." + target.getFileName(), ".part");
            partial.toFile().deleteOnExit();
            try {
                BackupSummary summary = download(partial);
                Files.move(partial, target);
                cluster.ctl
                        .out()
                        .done(
                                summary,
                                "Backed up %d shards to %s (%s)."
                                        .formatted(
                                                summary.getManifest().getShardsCount(),
                                                target,
                                                Texts.bytes(summary.getBytes())));
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (IOException e) {
            throw new Problem(
                    "cannot write "
                            + target
                            + ": "
                            + e
                            + "; check that the directory exists, is writable and has free space");
        }
    }

    private BackupSummary download(Path partial) throws IOException {
        Iterator<BackupChunk> chunks =
                BackupServiceGrpc.newBlockingStub(cluster.ctl.calls())
                        .backupCluster(BackupClusterRequest.getDefaultInstance());
        Output out = cluster.ctl.out();
        BackupChunk last = BackupChunk.getDefaultInstance();
        try (FileOutputStream disk = new FileOutputStream(partial.toFile());
                Progress progress = new Progress(out)) {
            Checksum checksum = new Checksum();
            while (chunks.hasNext()) {
                last = chunks.next();
                last.getData().writeTo(disk);
                last.getData().writeTo(checksum);
                if (out.isForPeople() && out.screen().terminal()) {
                    progress.done(
                            last.getShardsDone(),
                            last.getShards(),
                            last.getShardsDone() + " of " + last.getShards() + " shards");
                }
            }
            if (!checksum.finish().equals(last.getSummary().getSha256())) {
                throw new Problem(
                        "the backup's checksum does not match; no file was kept, try again");
            }
            disk.getFD().sync();
        }
        return last.getSummary();
    }
}
