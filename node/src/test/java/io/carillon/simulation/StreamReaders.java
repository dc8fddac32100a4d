package io.carillon.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.SubscriptionOptions.RetainHandling;
import io.carillon.stream.StreamCatalog;
import io.carillon.stream.StreamId;
import io.carillon.stream.StreamSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Readers of two overlapping streams. Each is owed every acknowledged message and due will, in
 * order per topic, and once at QoS 2.
 */
final class StreamReaders {
    private static final int MISSING_MAX = 3;

    private final World world;
    private final Ledger ledger;
    private final List<Reader> readers = new ArrayList<>();

    /** Declares the streams for the nodes that start from now on. */
    StreamReaders(World world, Ledger ledger) {
        this.world = world;
        this.ledger = ledger;
        world.features =
                world.features.withStreams(
                        StreamCatalog.of(
                                new StreamSpec(
                                        new StreamId("all", 0, NodeSettings.SHARDS + 2),
                                        "#",
                                        0,
                                        1 << 30,
                                        0),
                                new StreamSpec(new StreamId("some", 0, 2), "t/+", 0, 1 << 30, 0)));
    }

    /** They come and go like any other client. */
    List<SimClient> persistentReaders() {
        return List.of(
                add("all", "#", MqttVersion.V5, Profile.LASTING),
                add("some", "t/1", MqttVersion.V3_1_1, Profile.LASTING));
    }

    void connectFreshReaders(List<SimNode> nodes) {
        add("all", "#", MqttVersion.V3_1_1, 0).connect(nodes.getFirst(), false);
        add("some", "t/+", MqttVersion.V5, 0).connect(nodes.getLast(), false);
    }

    private SimClient add(String stream, String filter, MqttVersion version, long expirySeconds) {
        Reader reader = new Reader("reader" + readers.size(), wish(filter));
        readers.add(reader);
        List<Profile.Wish> wishes = List.of(wish("$stream/" + stream + "@earliest/" + filter));
        SimClient client =
                new SimClient(
                        world,
                        ledger,
                        new Profile(
                                reader.id, version, expirySeconds, Profile.NO_WILL, wishes, false));
        client.application = reader::receive;
        return client;
    }

    private static Profile.Wish wish(String filter) {
        return new Profile.Wish(filter, QoS.EXACTLY_ONCE, RetainHandling.NEVER);
    }

    void checkAtEnd() {
        readers.forEach(Reader::checkComplete);
    }

    private final class Reader {
        private final String id;
        private final Profile.Wish topics;
        private final Set<String> payloads = new HashSet<>();
        private final Map<String, List<Ledger.Sent>> byTopic = new HashMap<>();

        Reader(String id, Profile.Wish topics) {
            this.id = id;
            this.topics = topics;
        }

        void receive(Publish publish) {
            String topic = publish.message().topic().name();
            String payload = new String(publish.message().payload(), UTF_8);
            Log.say(world, id + " reads " + topic + " " + payload);
            if (!topics.matches(topic)) {
                report("did not ask for " + topic);
            } else if (payload.isEmpty()) {
                return; // deletes a retained message, and has no number
            }
            boolean isNew = payloads.add(payload);
            if (!isNew && publish.qos() != QoS.AT_LEAST_ONCE) {
                report("got twice at " + publish.qos() + ": " + topic + " " + payload);
            } else if (isNew && !topic.startsWith("w/")) {
                checkOrder(ledger.sent.get(Integer.parseInt(payload)));
            }
        }

        private void checkOrder(Ledger.Sent message) {
            List<Ledger.Sent> before =
                    byTopic.computeIfAbsent(message.topic, _ -> new ArrayList<>());
            before.stream()
                    .filter(other -> precedes(message, other))
                    .findFirst()
                    .ifPresent(other -> report("got " + message + " after " + other));
            before.add(message);
        }

        private static boolean precedes(Ledger.Sent one, Ledger.Sent other) {
            return (one.isAccepted() && one.isOverBefore(other))
                    || (one.number < other.number
                            && one.publisher.equals(other.publisher)
                            && one.session == other.session
                            && one.qos == other.qos);
        }

        void checkComplete() {
            ledger.sent.stream()
                    .filter(message -> message.isAccepted() && message.kind != Ledger.Kind.CLEAR)
                    .filter(
                            message ->
                                    topics.matches(message.topic)
                                            && !payloads.contains(String.valueOf(message.number)))
                    .limit(MISSING_MAX)
                    .forEach(message -> report("did not get " + message));
            ledger.wills.forEach(
                    (name, will) -> {
                        if (will.fate == LastWill.Fate.DUE
                                && topics.matches("w/will")
                                && !payloads.contains(name)) {
                            report("did not get the will of " + name);
                        }
                    });
        }

        private void report(String violation) {
            world.bad("stream: " + id + " " + violation);
        }
    }
}
