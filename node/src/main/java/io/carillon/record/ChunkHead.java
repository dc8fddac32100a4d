package io.carillon.record;

/**
 * The header of a stored chunk.
 *
 * @param count the number of entries
 * @param bytesBefore the total size of all messages queued before its first entry
 * @param bytes the size of its messages
 * @param block see {@link Chunk}
 */
public record ChunkHead(int count, long bytesBefore, long bytes, long block) {}
