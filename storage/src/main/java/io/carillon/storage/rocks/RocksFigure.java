package io.carillon.storage.rocks;

/** The statistics that RocksDB reports; see {@link RocksStore#read}. */
public enum RocksFigure {
    /** Bytes of table files, those that are about to be deleted included. */
    TABLE_BYTES("rocksdb.total-sst-files-size", true),
    /** Bytes in memtables, not yet flushed to table files. */
    MEMORY_BYTES("rocksdb.cur-size-all-mem-tables", true),
    /** Bytes that the block cache holds. */
    CACHE_BYTES("rocksdb.block-cache-usage", false),
    /** The estimated number of keys. */
    KEYS("rocksdb.estimate-num-keys", true),
    /** The estimated bytes that pending compactions have to rewrite. */
    PENDING_COMPACTION_BYTES("rocksdb.estimate-pending-compaction-bytes", true),
    /** The number of running compactions. */
    COMPACTIONS("rocksdb.num-running-compactions", false),
    /** The rate to which writes are throttled, in bytes per second, or 0 if they are not. */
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

    /** Returns true if the figure is per space, and has to be summed. */
    boolean isOfEachSpace() {
        return ofEachSpace;
    }
}
