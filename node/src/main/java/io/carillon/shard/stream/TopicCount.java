package io.carillon.shard.stream;

import io.carillon.record.RowFormat;
import io.carillon.record.ShardRecord.RowChange;
import io.carillon.shard.store.FeatureKeys;
import io.carillon.shard.store.Spaces;
import io.carillon.shard.store.StreamKeys;
import io.carillon.storage.StoreView;

/**
 * How many of a topic's messages are below {@link Checkpoint#countedTo}.
 *
 * @param from none is below this offset, so a seek skips the tombstones there
 */
record TopicCount(long messages, long from) {

    static TopicCount read(StoreView store, StreamKeys keys, String topic) {
        return read(store, keys.key(StreamKeys.TOPIC_COUNT, topic));
    }

    static TopicCount read(StoreView store, byte[] key) {
        byte[] row = store.get(Spaces.COUNTERS, key);
        return row == null ? new TopicCount(0, 0) : decode(row);
    }

    static TopicCount decode(byte[] row) {
        return RowFormat.read(row, in -> new TopicCount(in.getNumber(), in.getNumber()));
    }

    RowChange row(StreamKeys keys, String topic) {
        return row(keys.key(StreamKeys.TOPIC_COUNT, topic));
    }

    RowChange row(byte[] key) {
        return FeatureKeys.change(
                key,
                messages <= 0
                        ? null
                        : RowFormat.begin(20).putNumber(messages).putNumber(from).toBytes());
    }
}
