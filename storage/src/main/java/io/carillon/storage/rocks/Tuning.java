package io.carillon.storage.rocks;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Properties;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileManager;
import org.rocksdb.TablePropertiesCollectorFactory;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/** RocksDB's options, tuned for a broker's load, and the native objects that they need. */
final class Tuning implements AutoCloseable {
    /** RocksDB's default size of a table file. */
    static final long FILE_BYTES_MAX = 64L << 20;

    private static final int BASE_LEVEL_FILES = 4;
    private static final int COMPACTION_FILES = 8;
    private static final int OPEN_FILES_MAX = 512;
    private static final long MEMTABLE_BYTES_MAX = 64L << 20;
    private static final long LOG_FILE_BYTES_MAX = 1L << 20;
    private static final long LOG_FILES_MAX = 4;
    private static final int BLOCK_BYTES = 16 << 10;
    private static final long SYNC_STEP_BYTES = 1L << 20;

    /**
     * The read-ahead of a compaction for each input file. With small write buffers, it is a
     * fraction of those.
     */
    private static final long READ_AHEAD_BYTES_MAX = 2L << 20;

    private static final int READ_AHEAD_PART = 32;
    private static final double BLOOM_BITS_PER_KEY = 10;

    /**
     * A block that exceeds its cache shard is never cached, and older tables have unpartitioned
     * filters.
     */
    private static final long CACHE_SHARD_BYTES_MIN = 8L << 20;

    private static final long CACHE_SHARDS_MAX = 64;
    private static final double CACHE_INDEX_SHARE = 0.5;

    // A file is compacted early if half the entries in any such window are deletions, so that reads
    // at the head of a queue don't have to skip the tombstones of consumed messages.
    private static final long DELETION_WINDOW_ENTRIES = 4_096;
    private static final long DELETION_TRIGGER_ENTRIES = 2_048;

    /** The first read after a range deletion sorts all those of the memtable again. */
    private static final int MEMTABLE_RANGE_DELETIONS_MAX = 16_384;

    // Each log file refers to the previous one and its last change, so that a missing or truncated
    // file is detected. The Java API has no setter for this.
    private static final Properties LOG_CHAIN = new Properties();

    static {
        LOG_CHAIN.setProperty("track_and_verify_wals", "true");
    }

    private final Deque<AbstractNativeReference> natives = new ArrayDeque<>();
    private final DBOptions db;
    private final ColumnFamilyOptions space;
    private final WriteOptions write;
    private final ReadOptions read;
    private final long writeBufferBytes;

    Tuning(RocksSettings settings) throws RocksDBException {
        writeBufferBytes = settings.writeBufferBytes();
        db = owned(DBOptions.getDBOptionsFromProps(LOG_CHAIN));
        space = owned(deletionAware());
        write = owned(new WriteOptions());
        read = owned(new ReadOptions());
        try {
            configureDb(settings);
            configureSpace(settings);
            read.setVerifyChecksums(true);
        } catch (RocksDBException | RuntimeException e) {
            close();
            throw e;
        }
    }

    DBOptions db() {
        return db;
    }

    ColumnFamilyOptions space() {
        return space;
    }

    /** Writes go to RocksDB's log without a sync. */
    WriteOptions write() {
        return write;
    }

    ReadOptions read() {
        return read;
    }

    long writeBufferBytes() {
        return writeBufferBytes;
    }

    /** Scales the write-ahead log and the temporary space of a compaction with the file size. */
    void resize(OpenDb open, long fileBytes) throws RocksDBException {
        MutableColumnFamilyOptions sizes =
                MutableColumnFamilyOptions.builder()
                        .setWriteBufferSize(Math.min(fileBytes, space.writeBufferSize()))
                        .setTargetFileSizeBase(fileBytes)
                        .setMaxBytesForLevelBase(BASE_LEVEL_FILES * fileBytes)
                        .setMaxCompactionBytes(COMPACTION_FILES * fileBytes)
                        .build();
        for (ColumnFamilyHandle each : open.handles()) {
            open.rocks().setOptions(each, sizes);
        }
        long logBytes =
                fileBytes == FILE_BYTES_MAX
                        ? db.maxTotalWalSize()
                        : Math.min(db.maxTotalWalSize(), BASE_LEVEL_FILES * fileBytes);
        open.rocks().setDBOptions(MutableDBOptions.builder().setMaxTotalWalSize(logBytes).build());
    }

    @Override
    public void close() {
        while (!natives.isEmpty()) {
            natives.pop().close();
        }
    }

    private void configureDb(RocksSettings settings) throws RocksDBException {
        // The manager charges memtables to a cache. In the block cache, they would evict blocks.
        Cache account = owned(new LRUCache(settings.writeBufferBytes()));
        db.setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setParanoidChecks(true)
                // A loop that waits for another's write would spin for 100 µs.
                .setEnableWriteThreadAdaptiveYield(false)
                .setWalRecoveryMode(
                        settings.salvage()
                                ? WALRecoveryMode.PointInTimeRecovery
                                : WALRecoveryMode.TolerateCorruptedTailRecords)
                .setWriteBufferManager(
                        owned(new WriteBufferManager(settings.writeBufferBytes(), account)))
                .setMaxTotalWalSize(2 * settings.writeBufferBytes())
                .setMaxOpenFiles(OPEN_FILES_MAX)
                .setMaxBackgroundJobs(
                        Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 2, 8))
                .setBytesPerSync(SYNC_STEP_BYTES)
                .setCompactionReadaheadSize(
                        Math.min(
                                READ_AHEAD_BYTES_MAX,
                                settings.writeBufferBytes() / READ_AHEAD_PART))
                // The first error fails the store permanently, so RocksDB must not resume
                // automatically.
                .setMaxBgErrorResumeCount(0)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(LOG_FILE_BYTES_MAX)
                .setKeepLogFileNum(LOG_FILES_MAX)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
        SstFileManager files = owned(new SstFileManager(Env.getDefault()));
        files.setMaxAllowedSpaceUsage(settings.diskBytesMax());
        // With 0, even a tiny compaction needs a write buffer of free space once the disk has been
        // full.
        files.setCompactionBufferSize(1);
        db.setSstFileManager(files);
    }

    private void configureSpace(RocksSettings settings) {
        long cacheShards =
                Math.clamp(settings.blockCacheBytes() / CACHE_SHARD_BYTES_MIN, 1, CACHE_SHARDS_MAX);
        int shardBits = Long.numberOfTrailingZeros(Long.highestOneBit(cacheShards));
        Cache cache =
                owned(
                        new LRUCache(
                                settings.blockCacheBytes(), shardBits, false, CACHE_INDEX_SHARE));
        BlockBasedTableConfig table =
                new BlockBasedTableConfig()
                        .setBlockCache(cache)
                        .setCacheIndexAndFilterBlocks(true)
                        .setCacheIndexAndFilterBlocksWithHighPriority(true)
                        .setPinL0FilterAndIndexBlocksInCache(true)
                        // Otherwise a cache miss reads a table's whole filter, which has megabytes.
                        .setIndexType(IndexType.kTwoLevelIndexSearch)
                        .setPartitionFilters(true)
                        .setPinTopLevelIndexAndFilter(true)
                        .setBlockSize(BLOCK_BYTES)
                        .setFilterPolicy(owned(new BloomFilter(BLOOM_BITS_PER_KEY)));
        space.setTableFormatConfig(table)
                .setWriteBufferSize(Math.min(MEMTABLE_BYTES_MAX, settings.writeBufferBytes() / 2))
                .setMaxCompactionBytes(COMPACTION_FILES * FILE_BYTES_MAX)
                .setMemtableMaxRangeDeletions(MEMTABLE_RANGE_DELETIONS_MAX)
                .setLevelCompactionDynamicLevelBytes(true)
                // RocksDB blocks writers only well beyond the limits of WriteStall.
                .setMaxWriteBufferNumber(2 * WriteStall.UNFLUSHED_MAX)
                .setLevel0SlowdownWritesTrigger(2 * WriteStall.LEVEL0_FILES_MAX)
                .setLevel0StopWritesTrigger(3 * WriteStall.LEVEL0_FILES_MAX)
                .setBottommostCompressionType(CompressionType.LZ4_COMPRESSION)
                // The first levels are on the write path and are rewritten soon. Only long-lived
                // data is worth compressing.
                .setCompressionPerLevel(
                        List.of(
                                CompressionType.NO_COMPRESSION,
                                CompressionType.NO_COMPRESSION,
                                CompressionType.LZ4_COMPRESSION,
                                CompressionType.LZ4_COMPRESSION,
                                CompressionType.LZ4_COMPRESSION,
                                CompressionType.LZ4_COMPRESSION,
                                CompressionType.LZ4_COMPRESSION));
    }

    /**
     * Returns options with the deletion collector. Only {@code Options} has a setter for it, so
     * they are copied from there.
     */
    private ColumnFamilyOptions deletionAware() {
        TablePropertiesCollectorFactory deletions =
                owned(
                        TablePropertiesCollectorFactory.NewCompactOnDeletionCollectorFactory(
                                DELETION_WINDOW_ENTRIES, DELETION_TRIGGER_ENTRIES, 0));
        // Evicts the blocks of deleted tables from the cache, which frees their memory. This has no
        // setter either. With a lower value, RocksDB gives up on a table whose first blocks are not
        // cached.
        Properties uncache = new Properties();
        uncache.setProperty("uncache_aggressiveness", "10000");
        Options single =
                owned(
                        new Options(
                                db,
                                owned(
                                        ColumnFamilyOptions.getColumnFamilyOptionsFromProps(
                                                uncache))));
        single.setTablePropertiesCollectorFactory(List.of(deletions));
        return new ColumnFamilyOptions(single);
    }

    private <T extends AbstractNativeReference> T owned(T nativeObject) {
        natives.push(nativeObject);
        return nativeObject;
    }
}
