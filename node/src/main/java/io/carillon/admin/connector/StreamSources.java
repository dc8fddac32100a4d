package io.carillon.admin.connector;

import com.google.rpc.Code;
import io.carillon.admin.reply.MetadataCalls;
import io.carillon.api.Refused;
import io.carillon.config.bridge.BridgeConfig;
import io.carillon.config.bridge.BridgeTopic;
import io.carillon.config.node.WorkQueueConfig;
import io.carillon.config.sink.SinkConfig;
import io.carillon.metadata.Capability;
import io.carillon.metadata.MetadataStore;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.StreamFilter;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.shard.replay.StreamStart;
import io.carillon.stream.StreamCatalog;
import io.carillon.stream.StreamSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Validates sinks, work queues and bridges that read a stream of this cluster. */
final class StreamSources {
    private StreamSources() {}

    static List<StreamFilter> of(Object config) {
        Stream<TopicFilter> filters =
                switch (config) {
                    case SinkConfig sink -> sink.topics().stream();
                    case WorkQueueConfig queue -> Stream.of(TopicFilter.of(queue.filter()));
                    case BridgeConfig bridge ->
                            bridge.topics().stream()
                                    .filter(BridgeTopic::isOut)
                                    .map(
                                            each ->
                                                    TopicFilter.of(
                                                            each.localPrefix() + each.pattern()));
                    default -> Stream.empty();
                };
        return filters.flatMap(each -> Stream.ofNullable(StreamFilter.of(each))).toList();
    }

    /** Returns warnings. A missing stream is no error, because an apply may create it next. */
    static List<String> check(Object config, StreamCatalog catalog, MetadataStore store)
            throws Refused {
        List<String> warnings = new ArrayList<>();
        for (StreamFilter source : of(config)) {
            MetadataCalls.require(
                    store.features(), Capability.STREAM_CONSUMERS, "a stream as a source");
            StreamSpec stream = catalog.find(source.stream());
            try {
                StreamStart.check(stream, source.start(UserProperties.NONE, 0));
            } catch (InvalidTopic e) {
                throw new Refused(Code.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
            }
            if (config instanceof WorkQueueConfig queue
                    && queue.partitions() > 1
                    && queue.strategy() == WorkQueueConfig.Strategy.STICKY_PUBLISHER) {
                throw new Refused(
                        Code.INVALID_ARGUMENT,
                        "a stream is partitioned by topic; use sticky-topic or one partition");
            }
            if (stream == null) {
                warnings.add(
                        "there is no stream "
                                + source.stream()
                                + " to read; see carillonctl stream list");
            }
        }
        return warnings;
    }
}
