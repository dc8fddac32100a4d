package io.carillon.metadata;

/**
 * A namespace of rows. Its name and scope are stored, so neither may change after a release.
 *
 * @param isGlobal whether every node holds all rows in memory
 */
public record MetadataTable(String name, boolean isGlobal) {
    public static final int GLOBAL_ROWS_MAX = 100_000;
    public static final long GLOBAL_BYTES_MAX = 32L << 20;

    /** Few rows that every node needs. They are stored in shard 0 and copied to every node. */
    public static MetadataTable global(String name) {
        return new MetadataTable(name, true);
    }

    /** Any number of rows, read from disk. A key has the same shard as an equal client ID. */
    public static MetadataTable sharded(String name) {
        return new MetadataTable(name, false);
    }
}
