package io.carillon.shard.api;

/** The opt-in features that the router and the shards implement. */
public record ShardFeatures(DelaySettings delayed) {
    public static final ShardFeatures NONE = new ShardFeatures(DelaySettings.OFF);
}
