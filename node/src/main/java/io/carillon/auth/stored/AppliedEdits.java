package io.carillon.auth.stored;

import io.carillon.loop.AnyThread;
import io.carillon.metadata.MetadataTable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The IDs of the edits that this node has written to its password file, in an append-only file. */
final class AppliedEdits {
    private static final int COMPACT_ABOVE = 2 * MetadataTable.GLOBAL_ROWS_MAX;

    private final Path path;
    private final Set<Long> ids = ConcurrentHashMap.newKeySet();

    AppliedEdits(Path path) throws IOException {
        this.path = path;
        ByteBuffer bytes =
                ByteBuffer.wrap(Files.exists(path) ? Files.readAllBytes(path) : new byte[0]);
        while (bytes.remaining() >= Long.BYTES) {
            ids.add(bytes.getLong());
        }
    }

    @AnyThread
    boolean contains(long id) {
        return ids.contains(id);
    }

    /** Blocks on the disk. {@code current} supplies the IDs that are still in the store. */
    void add(Collection<Long> added, Supplier<Set<Long>> current) throws IOException {
        append(path, added);
        ids.addAll(added);
        if (ids.size() > COMPACT_ABOVE) {
            ids.retainAll(current.get());
            Path next = path.resolveSibling(path.getFileName() + ".new");
            Files.deleteIfExists(next);
            append(next, ids);
            Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static void append(Path file, Collection<Long> added) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(added.size() * Long.BYTES);
        added.forEach(bytes::putLong);
        bytes.flip();
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.position(channel.size() - channel.size() % Long.BYTES); // overwrites a torn ID
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }
}
