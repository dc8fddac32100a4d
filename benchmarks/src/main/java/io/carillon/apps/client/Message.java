package io.carillon.apps.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/**
 * An application message.
 *
 * @param size of the payload, which is the ASCII text followed by zeros
 */
public record Message(String topic, String text, int qos, boolean retain, int size) {
    public static Message of(String topic, String text, int qos) {
        return new Message(topic, text, qos, false, text.length());
    }

    public static Message retained(String topic, String text, int qos) {
        return new Message(topic, text, qos, true, text.length());
    }

    static Message decode(String topic, byte[] payload, int qos, boolean retain) {
        int length = 0;
        while (length < payload.length && payload[length] != 0) {
            length++;
        }
        return new Message(
                topic, new String(payload, 0, length, UTF_8), qos, retain, payload.length);
    }

    public Message paddedTo(int bytes) {
        return new Message(topic, text, qos, retain, bytes);
    }

    Message withTopic(String other) {
        return new Message(other, text, qos, retain, size);
    }

    byte[] payload() {
        return Arrays.copyOf(text.getBytes(UTF_8), size);
    }
}
