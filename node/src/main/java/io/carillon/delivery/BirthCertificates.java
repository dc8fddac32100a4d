package io.carillon.delivery;

import static io.carillon.session.PublishOutcome.NoSubscribers.NO_SUBSCRIBERS;
import static io.carillon.session.PublishOutcome.Stored.STORED;

import io.carillon.backpressure.Cause;
import io.carillon.delivery.partition.PartitionChoice;
import io.carillon.delivery.partition.PartitionOrder;
import io.carillon.delivery.partition.Partitioner;
import io.carillon.metadata.Capability;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.SparkplugTopics;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.PublishSequence;
import io.carillon.record.SelectedMember;
import io.carillon.session.PublishOutcome;
import io.carillon.session.PublishOutcome.Invalid;
import io.carillon.shard.api.DelaySettings;
import io.carillon.shard.api.DeliveryLoop;
import io.carillon.shard.api.Provenance;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.Receipt;
import io.carillon.shard.api.ShardFeatures;
import io.carillon.shard.api.ShardRouter;
import io.carillon.shard.api.SharedSelection;
import io.carillon.shard.api.SharedSettings;
import io.carillon.stream.StreamSpec;
import io.carillon.topic.Addressee;
import io.carillon.topic.LoopTargets;
import io.carillon.topic.Match;
import io.carillon.topic.SharedGroup;
import io.carillon.topic.Target;
import io.carillon.topic.TopicTrie;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The retained copies of Sparkplug birth messages. */
record BirthCertificates(boolean enabled, Provenance provenance, BooleanSupplier certificateAuthors) {
    /** Null unless the message is a birth. The copy has QoS 1 so that it survives a failover. */
    @Nullable Publication of(Publication birth) {
Topic topic = enabled ? SparkplugTopics.certificateOf(birth.message().topic()) : null;
if (topic == null) { return null; }
        Message sent = birth.message();
        PublishSequence sequence = birth.sequence();
        return new Publication(
                provenance.stamp(
                        new Message(
                                topic, sent.payload(), sent.properties(), sent.expiresAtMillis()),
                        birth.publisherId(),
                        birth.principal()),
                QoS.AT_LEAST_ONCE,
                true,
                birth.publisherId(),
                birth.attachment(),
                sequence == null
                        ? null
                        : new PublishSequence(
                                PublishSequence.source(sequence.session(), 0),
                                sequence.number(),
                                sequence.repeat()),
                certificateAuthors.getAsBoolean() ? birth.principal() : null,
                Publication.Source.BROKER);
    }

}
