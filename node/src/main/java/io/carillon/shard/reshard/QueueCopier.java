package io.carillon.shard.reshard;

import io.carillon.record.ChunkRows;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.Spaces;
import io.carillon.storage.Space;
import io.carillon.storage.StorageException;
import java.nio.ByteBuffer;

/**
 * Copies the chunks of queues. Positions stay, and with them packet identifiers and the offsets of
 * sinks. A block of shared messages is stored once in each new shard that refers to it.
 */
final class QueueCopier {
    /** Scratch: old block number → its messages; old number and new shard → its new number. */
    static final Space BLOCKS = new Space("blocks");

    private final BufferedStore target;
    private final BufferedStore scratch;
    private final long[] counts;

    QueueCopier(BufferedStore target, BufferedStore scratch, int shards) {
        this.target = target;
        this.scratch = scratch;
        this.counts = new long[shards];
    }

    void rememberBlock(byte[] key, byte[] value) {
        var _ = ChunkRows.decodeBlock(value);
        scratch.put(BLOCKS, key, value);
    }

    void copyChunk(byte[] newKey, byte[] value) {
        long block = ChunkRows.decodeHead(value).block();
        int shard = ByteBuffer.wrap(newKey).getShort();
        byte[] chunk = block == 0 ? value : ChunkRows.withBlock(value, reference(block, shard));
        target.batch().put(Spaces.QUEUES, newKey, chunk);
    }

    byte[] oldBlock(long number) {
        byte[] messages = scratch.get(BLOCKS, Keys.of(number));
        if (messages == null) {
            throw new StorageException("its message block is missing", null);
        }
        return messages;
    }

    private long reference(long oldBlock, int shard) {
        byte[] mapping = ByteBuffer.allocate(12).putLong(oldBlock).putInt(shard).array();
        long block = scratch.getNumber(BLOCKS, mapping);
        if (block == 0) {
            block = Keys.number(shard, ++counts[shard]);
            target.batch().put(Spaces.MESSAGES, Keys.of(block), oldBlock(oldBlock));
            scratch.putNumber(BLOCKS, mapping, block);
        }
        byte[] key = Keys.of(block);
        target.putNumber(Spaces.REFERENCES, key, target.getNumber(Spaces.REFERENCES, key) + 1);
        return block;
    }
}
