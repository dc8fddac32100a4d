package io.carillon.node.environment;

import java.io.IOException;
import java.nio.file.Path;

/** The data directory and its disk, apart from the store. Calls may block. */
public interface DataVolume {
    /** Absolute; for messages. */
    Path path();

    /** Whether this start created the store. */
    boolean isNew();

    long totalBytes() throws IOException;

    long freeBytes() throws IOException;

    /** The size of the store's files that a backup shares through hard links. */
    long pinnedBytes() throws IOException;

    /** Keeps releases below the level from opening the store. */
    void requireFeatureLevel(int level);

    /** Whether the directory is a backup that no node has run on. */
    boolean isBackup();

    /** Marks a backup as a node's live data. */
    void adoptBackup();

    /** Throws {@link java.nio.file.NoSuchFileException} if the file is missing. */
    String read(String file) throws IOException;

    /** Writes in place without truncating, which a full disk allows. */
    void overwrite(String file, String text) throws IOException;

    void delete(String file) throws IOException;

    /** Whether the store's files are still there, and the disk completes a synced write. */
    boolean isWritable();

    /** Whether a corrupt store was set aside and is still kept. */
    boolean hasQuarantine();

    void deleteQuarantine() throws IOException;
}
