package io.carillon.simulation.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.admission.AuthorRights;
import io.carillon.admission.OfflineAccess;
import io.carillon.auth.Access;
import io.carillon.auth.AuthResult;
import io.carillon.auth.Authorizer;
import io.carillon.auth.Identity;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.session.QueueLimits;
import io.carillon.shard.api.InternalQueues;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.SessionLimits;
import io.carillon.shard.api.ShardFeatures;
import io.carillon.shard.api.ShardSettings;
import io.carillon.simulation.NodeSetup;
import io.carillon.simulation.Serving;
import io.carillon.simulation.Testbed;
import io.carillon.stream.StreamCatalog;
import io.carillon.stream.StreamId;
import io.carillon.stream.StreamSpec;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Simulated nodes with the stream {@code s} for {@code d/#}. Payloads are consecutive numbers. */
final class ReplayBench implements Authorizer {
    final Testbed nodes;

    // Of the next messages.
    QoS qos = QoS.EXACTLY_ONCE;
    String publisher = "device";
    boolean retain;
    int payloadBytes = 100;
    MessageProperties properties = MessageProperties.NONE;
    long expiresAtMillis = Message.NEVER;

    private final List<SimReader> readers = new ArrayList<>();
    private String deniedPrefix = "nothing";
    private long generation;
    private int published;
    private int stored;

    ReplayBench(boolean clustered) {
        QueueLimits limits = new QueueLimits(1_000, 1 << 20, false, 64);
        ShardSettings shards =
                new ShardSettings(
                        limits,
                        true,
                        100,
                        100,
                        1 << 20,
                        100_000,
                        clustered ? 3_000 : 0,
                        InternalQueues.of(Map.of()),
                        2 << 20,
                        new SessionLimits(
                                Long.MAX_VALUE, 0, 65_535, false, () -> 0, 1, Long.MAX_VALUE),
                        ShardFeatures.NONE.withStreams(StreamCatalog.of(stream(0, 1 << 30))));
        Access access =
                new Access(
                        (login, answer) ->
                                answer.accept(new AuthResult.Accepted(Identity.anonymous(login))),
                        List.of(),
                        this);
        nodes =
                Testbed.start(
                        1,
                        new NodeSetup(
                                shards,
                                limits,
                                1 << 24,
                                access,
                                new AuthorRights(
                                        new OfflineAccess(access),
                                        () -> true,
                                        InstantSource.system())));
        await(nodes::isReady);
        run(clustered ? 3_000 : 100);
    }

    static StreamSpec stream(long generation, long bytesMax) {
        return new StreamSpec(new StreamId("s", generation, 4), "d/#", 0, bytesMax, 0);
    }

    void declare(long deletions, StreamSpec... streams) {
        for (int i = 0; i < nodes.size(); i++) {
            nodes.node(i)
                    .shards
                    .features()
                    .streams()
                    .replace(List.of(streams), Map.of("s", deletions));
        }
    }

    void deny(String prefix) {
        deniedPrefix = prefix;
        generation++;
    }

    @Override
    public boolean mayPublish(Identity identity, Topic topic, QoS level, boolean retained) {
        return true;
    }

    @Override
    public boolean maySubscribe(Identity identity, TopicFilter filter, QoS level) {
        return !filter.text().startsWith(deniedPrefix);
    }

    @Override
    public long generation() {
        return generation;
    }

    SimReader reader(boolean persistent) {
        readers.add(new SimReader(this, "reader-" + readers.size(), persistent));
        return readers.getLast().connect(0);
    }

    /** Publishes to seven topics in turn. */
    void publish(int count) {
        for (int i = 0; i < count; i++) {
            offer("d/" + published % 7);
        }
        await(() -> stored == published);
    }

    void publish(String topic) {
        offer(topic);
        await(() -> stored == published);
    }

    private void offer(String topic) {
        Message message =
                new Message(
                        Topic.of(topic),
                        ByteBuffer.allocate(payloadBytes).putInt(published++).array(),
                        properties,
                        expiresAtMillis);
        Publication publication = new Publication(message, qos, retain, publisher);
        Serving node = nodes.node(0);
        node.later(
                () ->
                        node.broker
                                .router()
                                .publish(
                                        publication,
                                        node.broker.topics().match(message.topic()),
                                        outcome -> stored += outcome.isSuccess() ? 1 : 0));
    }

    long now() {
        return nodes.clock().millis();
    }

    void run(long millis) {
        long end = now() + millis;
        await(() -> now() >= end);
    }

    void await(BooleanSupplier condition) {
        long end = now() + 60_000;
        while (!condition.getAsBoolean()) {
            assertTrue(
                    now() < end,
                    () ->
                            "timed out; received "
                                    + readers.stream().map(each -> each.received.size()).toList());
            readers.forEach(SimReader::poll);
            nodes.step(4);
        }
        assertEquals(0, nodes.failures());
    }
}
