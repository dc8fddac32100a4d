package io.carillon.record;

/**
 * The header of a stored chunk.
 *
 * @param count of its entries
 * @param bytesBefore the bytes of all messages ever queued before its first
 * @param bytes of its messages
 * @param block see {@link Chunk}
 */
public record ChunkHead(int count, long bytesBefore, long bytes, long block) {}
