package io.carillon.mqtt.codec;

import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.Topic;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads and validates topic names, and caches recent ones. Each decoder has one. */
final class TopicReader {
    private final BodyReader body;
    private @Nullable TopicCache cache;

    TopicReader(BodyReader body) {
        this.body = body;
    }

    /** Reads the next topic, or returns null if its name is empty. */
    @Nullable Topic read() throws MalformedPacket {
        int length = body.u16();
        if (length == 0) {
            return null;
        }
        int from = body.advance(length);
        if (length > TopicCache.TOPIC_BYTES_MAX) {
            return check(from, length);
        }
        TopicCache cache = cache();
        Topic last = cache.last(body.buffer(), from, length);
        return last != null ? last : findOrCheck(cache, from, length);
    }

    /** Like {@link #read}, but without caching the topic. */
    @Nullable Topic readOnce() throws MalformedPacket {
        int length = body.u16();
        return length == 0 ? null : check(body.advance(length), length);
    }

    private Topic findOrCheck(TopicCache cache, int from, int length) throws MalformedPacket {
        int hash = TopicCache.hash(body.buffer(), from, length);
        Topic topic = cache.find(hash, body.buffer(), from, length);
        if (topic == null) {
            topic = check(from, length);
            cache.put(hash, topic);
        }
        return topic;
    }

    private TopicCache cache() {
        TopicCache existing = cache;
        if (existing == null) {
            existing = new TopicCache();
            cache = existing;
        }
        return existing;
    }

    private Topic check(int from, int length) throws MalformedPacket {
        // [MQTT-3.3.2-1] [MQTT3-3.3.2-1]
        body.checkString(from, length);
        if (length > body.limits().topicBytesMax()) {
            throw body.malformed(Malformation.TOPIC_TOO_LONG, length + " bytes");
        }
        int levels = levels(body.buffer(), from, length);
        if (levels > body.limits().topicLevelsMax()) {
            throw body.malformed(Malformation.TOPIC_TOO_DEEP, levels + " levels");
        }
        byte[] utf8 = body.copy(from, length);
        try {
            return Topic.of(new String(utf8, StandardCharsets.UTF_8), utf8);
        } catch (InvalidTopic _) {
            // [MQTT-3.3.2-2] [MQTT3-3.3.2-2]
            throw body.malformed(Malformation.TOPIC_HAS_WILDCARD);
        }
    }

    private static int levels(ByteBuffer in, int from, int length) {
        int levels = 1;
        for (int i = from; i < from + length; i++) {
            if (in.get(i) == '/') {
                levels++;
            }
        }
        return levels;
    }
}
