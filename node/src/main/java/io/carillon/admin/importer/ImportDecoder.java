package io.carillon.admin.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Timestamp;
import com.google.rpc.Code;
import io.carillon.admission.Admission;
import io.carillon.admission.Denial;
import io.carillon.admission.PublishCheck;
import io.carillon.admission.PublishEntry;
import io.carillon.api.Refused;
import io.carillon.api.v1.ImportedMessage;
import io.carillon.api.v1.ImportedSession;
import io.carillon.api.v1.ImportedSubscription;
import io.carillon.mqtt.codec.ForwardedProperties;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.record.Principal;
import io.carillon.shard.api.Provenance;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.QueueKind;
import io.carillon.shard.api.SessionImport;
import io.carillon.shard.api.SessionImport.Unfinished;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Validates imported state and converts it to the broker's types. Invalid input throws {@link
 * IllegalArgumentException} or {@link InvalidTopic}; input that only exceeds a limit throws {@link
 * Refused}.
 */
record ImportDecoder(
        Admission admission, Provenance provenance, long expirySecondsMax, InstantSource clock) {
    private static final int PACKET_ID_MAX = 65_535;
    private static final int IN_FLIGHT_SPAN_MAX = 4_096;
    private static final int NAME_BYTES_MAX = 65_535;

    /** The end of the year 9999, the maximum of a protobuf timestamp. */
    private static final long SECONDS_MAX = 253_402_300_799L;

    Publication retained(ImportedMessage given) throws Refused {
        Message message = message(PublishEntry.IMPORT_RETAINED, given);
        require(message.payload().length > 0, "it is empty");
        require(!message.expired(clock.millis()), "it has expired");
        return new Publication(message, qos(given.getQos()), true, null);
    }

    SessionImport session(ImportedSession given) throws Refused {
        String id = given.getClientId();
        require(
                !id.isEmpty() && isName(id) && isName(given.getUserName()),
                "MQTT does not allow its client id or user name");
        require(
                !QueueKind.reservedFor(id).isInternal(),
                "this client ID is reserved for bridges and sinks");
        long offset = given.getQueueOffset();
        long length = given.getQueueLength();
        require(
                offset >= 0 && length >= offset && length - offset >= given.getQueueCount(),
                "queue_offset and queue go beyond queue_length");
        require(
                offset == 0 || given.getInFlightCount() == 0,
                "in_flight is allowed only with queue_offset 0");
        List<Publish> queue = new ArrayList<>();
        for (ImportedMessage each : given.getQueueList()) {
            queue.add(publish(each));
        }
        return new SessionImport(
                id,
                given.getUserName().isEmpty()
                        ? Principal.ANONYMOUS
                        : Principal.user(given.getUserName()),
                expirySeconds(given),
                given.getSubscriptionsList().stream().map(ImportDecoder::subscription).toList(),
                inFlight(given.getInFlightList()),
                queue,
                offset,
                length);
    }

    private static boolean isName(String text) {
        return text.indexOf('\0') < 0 && text.getBytes(UTF_8).length <= NAME_BYTES_MAX;
    }

    private long expirySeconds(ImportedSession given) throws Refused {
        long seconds =
                given.hasExpires()
                        ? Math.ceilDiv(millis(given.getExpires()) - clock.millis(), 1_000)
                        : ConnectProperties.NEVER_EXPIRES;
        require(seconds > 0, "it has expired");
        if (expirySecondsMax == 0) {
            throw new Refused(
                    Code.RESOURCE_EXHAUSTED,
                    "the broker keeps no sessions: raise mqtt.sessionExpiryMax");
        }
        return Math.min(seconds, expirySecondsMax);
    }

    private static Subscription subscription(ImportedSubscription given) {
        require(
                given.getIdentifier() == 0 || isIdentifier(given.getIdentifier()),
                "a subscription identifier is out of range");
        SubscriptionOptions options =
                new SubscriptionOptions(
                        qos(given.getQos()),
                        given.getNoLocal(),
                        given.getRetainAsPublished(),
                        SubscriptionOptions.RetainHandling.ALWAYS);
        return new Subscription(TopicFilter.of(given.getFilter()), options, given.getIdentifier());
    }

    /**
     * A queue position determines the packet identifier, so an imported identifier determines the
     * position.
     */
    private List<Unfinished> inFlight(List<ImportedMessage> given) throws Refused {
        List<Unfinished> placed = new ArrayList<>();
        long next = 0;
        for (ImportedMessage each : given) {
            int id = each.getPacketId();
            require(
                    id >= 1 && id <= PACKET_ID_MAX && each.getQos() >= (each.getReleased() ? 2 : 1),
                    "a message in flight has no packet identifier, or too low a QoS");
            long seq = next + Math.floorMod(id - 1 - next, PACKET_ID_MAX);
            require(
                    placed.isEmpty() || seq - placed.getFirst().seq() < IN_FLIGHT_SPAN_MAX,
                    "the packet identifiers in flight are out of order");
            placed.add(new Unfinished(seq, publish(each), each.getReleased()));
            next = seq + 1;
        }
        return placed;
    }

    private Publish publish(ImportedMessage given) throws Refused {
        int[] identifiers =
                given.getSubscriptionIdentifiersList().stream()
                        .mapToInt(Integer::intValue)
                        .toArray();
        require(
                Arrays.stream(identifiers).allMatch(ImportDecoder::isIdentifier),
                "a subscription identifier is out of range");
        return new Publish(
                message(PublishEntry.IMPORT_QUEUED, given),
                qos(given.getQos()),
                given.getRetain(),
                false,
                0,
                identifiers,
                0);
    }

    private Message message(PublishEntry entry, ImportedMessage given) throws Refused {
        MessageProperties properties =
                new ForwardedProperties(
                                given.getText(),
                                given.getContentType().isEmpty() ? null : given.getContentType(),
                                given.getResponseTopic().isEmpty()
                                        ? null
                                        : given.getResponseTopic(),
                                given.getCorrelationData().isEmpty()
                                        ? null
                                        : given.getCorrelationData().toByteArray(),
                                new UserProperties(
                                        given.getUserPropertiesList().stream()
                                                .map(
                                                        each ->
                                                                new UserProperties.Pair(
                                                                        each.getName(),
                                                                        each.getValue()))
                                                .toList()))
                        .encode();
        Message message =
                new Message(
                        Topic.of(given.getTopic()),
                        given.getPayload().toByteArray(),
                        properties,
                        given.hasExpires() ? millis(given.getExpires()) : Message.NEVER);
        Denial denial =
                admission.check(
                        entry,
                        null,
                        message,
                        qos(given.getQos()),
                        entry == PublishEntry.IMPORT_RETAINED);
        if (denial == null) {
            return provenance.stamp(message, null, null);
        }
        require(denial.check() == PublishCheck.SIZE, denial.cause());
        throw new Refused(Code.RESOURCE_EXHAUSTED, denial.cause() + ": raise that limit");
    }

    private static long millis(Timestamp time) {
        return Math.clamp(time.getSeconds(), 1, SECONDS_MAX) * 1_000;
    }

    private static boolean isIdentifier(int number) {
        return number >= 1 && number <= Subscription.IDENTIFIER_MAX;
    }

    private static QoS qos(int level) {
        require(level >= 0 && level <= 2, "qos must be 0, 1 or 2");
        return QoS.of(level);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
