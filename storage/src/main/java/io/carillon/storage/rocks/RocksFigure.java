package io.carillon.storage.rocks;

/** The statistics that RocksDB reports; see {@link RocksStore#read}. */
public enum RocksFigure {
    /** Bytes of table files, those that are about to be deleted included. */
    TABLE_BYTES("rocksdb.total-sst-files-size", true),
    /** Bytes of what is in memory and not in table files yet. */
    MEMORY_BYTES("rocksdb.cur-size-all-mem-tables", true),
    /** Bytes that the block cache holds. */
    CACHE_BYTES("rocksdb.block-cache-usage", false),
    /** About how many keys there are. */
    KEYS("rocksdb.estimate-num-keys", true),
    /** Bytes that compactions have to rewrite until the tables are in shape. */
    PENDING_COMPACTION_BYTES("rocksdb.estimate-pending-compaction-bytes", true),
    /** Compactions that run now. */
    COMPACTIONS("rocksdb.num-running-compactions", false),
    /** Bytes per second that writes are held back to; 0 if they are not. */
    DELAYED_WRITE_RATE("rocksdb.actual-delayed-write-rate", false),
    /** 1 while writes have to wait for compactions. */
    WRITES_STOPPED("rocksdb.is-write-stopped", false);

    private final String property;
    private final boolean ofEachSpace;

    RocksFigure(String property, boolean ofEachSpace) {
        this.property = property;
        this.ofEachSpace = ofEachSpace;
    }

    String property() {
        return property;
    }

    /** Whether each space has its own, to be added up. */
    boolean isOfEachSpace() {
        return ofEachSpace;
    }
}
