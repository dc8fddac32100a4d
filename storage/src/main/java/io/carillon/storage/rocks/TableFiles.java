package io.carillon.storage.rocks;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.rocksdb.LevelMetaData;
import org.rocksdb.SstFileMetaData;

/** The table files of one space at one moment, and what compacting one of them costs and frees. */
record TableFiles(List<LevelMetaData> levels) {
    long bytes() {
        return levels.stream().mapToLong(LevelMetaData::size).sum();
    }

    List<SstFileMetaData> at(int level) {
        return levels.get(level).files();
    }

    boolean contains(int level, SstFileMetaData file) {
        return at(level).stream().anyMatch(each -> each.fileName().equals(file.fileName()));
    }

    /** The average size of a row. */
    long rowBytes() {
        return rowBytes(levels.stream().flatMap(level -> level.files().stream()).toList());
    }

    /** Estimates the bytes of the rows that a file's tombstones delete; 0 if there are none. */
    long garbageBytes(int level, SstFileMetaData file) {
        List<SstFileMetaData> inputs = inputs(level, file);
        List<SstFileMetaData> older = new ArrayList<>(inputs);
        older.removeIf(each -> each.fileName().equals(file.fileName()));
        for (int below = level + 1; below < levels.size(); below++) {
            older.addAll(overlapping(below, file));
        }
        long deletions = inputs.stream().mapToLong(SstFileMetaData::numDeletions).sum();
        return Math.min(bytes(older), deletions * rowBytes(older));
    }

    /** The bytes that are read to move a file down by one level. */
    long compactionBytes(int level, SstFileMetaData file) {
        long next = 0;
        for (int below = level + 1; below < levels.size() && next == 0; below++) {
            next = bytes(overlapping(below, file));
        }
        return bytes(inputs(level, file)) + next;
    }

    private List<SstFileMetaData> inputs(int level, SstFileMetaData file) {
        return level == 0 ? overlapping(0, file) : List.of(file);
    }

    private List<SstFileMetaData> overlapping(int level, SstFileMetaData file) {
        return at(level).stream()
                .filter(
                        each ->
                                Arrays.compareUnsigned(each.smallestKey(), file.largestKey()) <= 0
                                        && Arrays.compareUnsigned(
                                                        each.largestKey(), file.smallestKey())
                                                >= 0)
                .toList();
    }

    private static long bytes(List<SstFileMetaData> files) {
        return files.stream().mapToLong(SstFileMetaData::size).sum();
    }

    private static long rowBytes(List<SstFileMetaData> files) {
        long rows = files.stream().mapToLong(each -> each.numEntries() - each.numDeletions()).sum();
        return Math.ceilDiv(bytes(files), Math.max(1, rows));
    }
}
