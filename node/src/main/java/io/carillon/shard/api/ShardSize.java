package io.carillon.shard.api;

/** The numbers of a shard's durable sessions and retained messages. */
public record ShardSize(long sessions, long retainedMessages) {
    public static final ShardSize NOTHING = new ShardSize(0, 0);
}
