package io.carillon.config.node;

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
                    "When writes reach the disk: always (before each acknowledgement), an interval"
                            + " such as 100ms, or os");

    public static final Key<Long> BLOCK_CACHE =
            KEYS.of(
                    "storage.blockCache",
                    Units.bytes("1MiB", "1TiB"),
                    "64MiB",
                    "Memory for blocks read from disk, outside the Java heap; by default less on a"
                            + " small machine");

    public static final Key<Long> WRITE_BUFFERS =
            KEYS.of(
                    "storage.writeBuffers",
                    Units.bytes("4MiB", "64GiB"),
                    "64MiB",
                    "Memory for writes not yet in a table file, outside the Java heap; by default"
                            + " less on a small machine");

    public static final Key<Long> DISK_FREE_MIN =
            KEYS.of(
                    "storage.diskFreeMin",
                    Units.bytes("0", "1TiB"),
                    "256MiB",
                    "With less free disk than this, what must be stored is refused");

    public static final Key<Path> BACKUP_DIR =
            KEYS.optional(
                    "storage.backupDir",
                    Types.PATH,
                    "/var/backups/carillon",
                    "Folder of backups, best on the same disk: they share files then; without it"
                            + " backups in node.dataDir");

    public static final Key<Boolean> SALVAGE =
            KEYS.of(
                    "storage.salvage",
                    Types.BOOLEAN,
                    "false",
                    "Start although the log is damaged, without what follows the damage; for one"
                            + " start");

    private StorageKeys() {}
}
