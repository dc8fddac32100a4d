package io.carillon.delivery;

import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Topic;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's policy for topics with control characters, on which some clients disconnect: rejects
 * them, or remembers who published them and which subscribers disconnected. Both tables are in
 * memory and evict their oldest entries.
 */
@AnyThread
public final class PoisonTopics {
    /** The cause that a rejected publisher is given. */
    public static final String REJECTION =
            "the topic has a control character or Unicode noncharacter; remove it, or turn off mqtt.rejectControlCharacters";

    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.delivery");
    private static final int DISCONNECTS_MAX = 3;
    private static final int SUSPECTS_MAX = 16_384;
    private static final int PUBLISHERS_MAX = 1_024;
    private static final int NAME_CHARS_MAX = 256;
    private static final long FORGET_MILLIS = TimeUnit.DAYS.toMillis(7);

    /** A message for one subscriber, identified by its content. */
    public record Suspect(String subscriber, int topicHash, long checksum) {
        public static Suspect of(String subscriber, Message message) {
            CRC32C checksum = new CRC32C();
            checksum.update(message.topic().utf8());
            checksum.update(message.payload());
            return new Suspect(
                    shortened(subscriber), message.topic().hashCode(), checksum.getValue());
        }
    }

    private record Disconnects(int count, long lastMillis) {}

    private final boolean reject;
    private final InstantSource clock;
    private final LongAdder rejected = new LongAdder();
    private final LinkedHashMap<String, String> publishers = new LinkedHashMap<>();
    private final LinkedHashMap<Suspect, Disconnects> suspects = new LinkedHashMap<>();

    public PoisonTopics(boolean reject, InstantSource clock) {
        this.reject = reject;
        this.clock = clock;
    }

    /**
     * Whether a message may be published. Logs its publisher now, because queues do not store it.
     *
     * @param clientId null for the admin API
     */
    public boolean admit(Topic topic, @Nullable String clientId) {
        if (!topic.hasControlCharacter()) {
            return true;
        }
        String name = shortened(topic.name());
        String publisher = clientId == null ? "the admin API" : "client " + shortened(clientId);
        if (notePublisher(name, publisher)) {
            LOG.warn(
                    "{} publishes to {}: {}",
                    publisher,
                    name,
                    reject
                            ? "rejected, because " + REJECTION
                            : "the topic has a control character, on which some subscribers disconnect; fix the publisher or set mqtt.rejectControlCharacters");
        }
        if (reject) {
            rejected.increment();
        }
        return !reject;
    }

    public long rejected() {
        return rejected.sum();
    }

    /** The subscriber's connection closed while the message was unacknowledged. */
    public synchronized void disconnected(Suspect suspect) {
        suspects.putLast(suspect, new Disconnects(disconnects(suspect) + 1, clock.millis()));
        if (suspects.size() > SUSPECTS_MAX) {
            suspects.pollFirstEntry();
        }
    }

    public synchronized void delivered(Suspect suspect) {
        suspects.remove(suspect);
    }

    /** True, and logged, if the subscriber has disconnected on the message too often. */
    public boolean skip(Suspect suspect, Topic topic) {
        if (disconnects(suspect) < DISCONNECTS_MAX) {
            return false;
        }
        String name = shortened(topic.name());
        LOG.warn(
                "skipping a message for client {}, which disconnected on it {} times: topic {} has a control character; last published by {}",
                suspect.subscriber(),
                DISCONNECTS_MAX,
                name,
                publisher(name));
        return true;
    }

    private synchronized int disconnects(Suspect suspect) {
        Disconnects known = suspects.get(suspect);
        return known == null || clock.millis() - known.lastMillis() > FORGET_MILLIS
                ? 0
                : known.count();
    }

    /** True if the topic had another publisher, or none. */
    private synchronized boolean notePublisher(String topic, String publisher) {
        String previous = publishers.putLast(topic, publisher);
        if (publishers.size() > PUBLISHERS_MAX) {
            publishers.pollFirstEntry();
        }
        return !publisher.equals(previous);
    }

    private synchronized String publisher(String topic) {
        return publishers.getOrDefault(
                topic, "a client that its node logged at the time (search for \"publishes to\")");
    }

    private static String shortened(String name) {
        return name.length() <= NAME_CHARS_MAX
                ? name
                : name.substring(0, NAME_CHARS_MAX) + "~" + Integer.toHexString(name.hashCode());
    }
}
