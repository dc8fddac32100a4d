package io.carillon.record;

/** Maps a client ID or topic to its shard. Stored data depends on it, so it must never change. */
public final class ShardHash {
    private ShardHash() {}

    public static int shardOf(String key, int shardCount) {
        int hash = key.hashCode() * 0x9E3779B9;
        return Math.floorMod(hash ^ hash >>> 16, shardCount);
    }
}
