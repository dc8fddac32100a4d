package io.carillon.config.node;

import io.carillon.budget.Volume;
import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Units;
import java.nio.file.Path;

/** The keys {@code storage.*}: the store on disk. */
public final class StorageKeys {
    public static final KeyGroup KEYS = new KeyGroup();

    public static final Key<Fsync> FSYNC =
            KEYS.of(
                    "storage.fsync",
                    new FsyncType(),
                    "always",
                    "When to fsync writes: always (before each acknowledgement), at an interval such as 100ms,"
                            + " or os (left to the operating system)");

    public static final Key<Long> BLOCK_CACHE =
            KEYS.derived(
                    KEYS.of(
                            "storage.blockCache",
                            Units.bytes("1MiB", "1TiB"),
                            "64MiB",
                            "Off-heap cache for blocks read from disk. auto is 64MiB, or less on small machines"));

    public static final Key<Long> WRITE_BUFFERS =
            KEYS.derived(
                    KEYS.of(
                            "storage.writeBuffers",
                            Units.bytes("4MiB", "64GiB"),
                            "64MiB",
                            "Off-heap memory for writes not yet flushed to table files. auto is 64MiB, or less on small machines"));

    public static final Key<Long> DISK_FREE_MIN =
            KEYS.adaptive(
                    KEYS.of(
                            "storage.diskFreeMin",
                            Units.bytes("0", "1TiB"),
                            "256MiB",
                            "Minimum free disk space; below it, messages that must be stored are rejected. auto is 256MiB, at most 1/16 of the volume"));

    public static final Key<Long> QUEUE_BUDGET =
            KEYS.of(
                    "storage.queueBudget",
                    Units.orWord("auto", Volume.AUTO, Units.bytes("0", "1024TiB")),
                    "auto",
                    "Disk space for streams, and for what queues without a configured limit borrow; auto is half of the volume, which the queues of working consumers may exceed. In a cluster, the smallest configured size decides");

    public static final Key<Path> BACKUP_DIR =
            KEYS.optional(
                    "storage.backupDir",
                    Types.PATH,
                    "/var/backups/carillon",
                    "Backup directory; defaults to backups in node.dataDir. On the same file system, backups"
                            + " share files through hard links");

    public static final Key<Boolean> SALVAGE =
            KEYS.of(
                    "storage.salvage",
                    Types.BOOLEAN,
                    "false",
                    "Start despite a corrupt write-ahead log, discarding everything after the corruption; set it"
                            + " for one start only");

    public static final Key<Long> SCRUB_RATE =
            KEYS.of(
                    "storage.scrubRate",
                    Units.bytes("0", "1GiB"),
                    "2MiB",
                    "Bytes per second that the node reads to verify new table files, and all of them daily; 0 turns that off");

    private StorageKeys() {}
}
