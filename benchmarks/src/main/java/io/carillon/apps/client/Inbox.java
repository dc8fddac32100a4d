package io.carillon.apps.client;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Received or processed messages. Thread-safe. */
public final class Inbox {
    private final String owner;
    private final Runnable onChange;
    private final Map<String, Arrival> byText = new HashMap<>();
    private final Map<String, String> latest = new HashMap<>();

    /**
     * The first message with some text, its position among such first ones, and how often the text
     * arrived.
     */
    public record Arrival(Message message, int position, int count) {}

    public Inbox(String owner, Runnable onChange) {
        this.owner = owner;
        this.onChange = onChange;
    }

    public void add(Message message) {
        synchronized (this) {
            latest.put(message.topic(), message.text());
            byText.merge(
                    message.text(),
                    new Arrival(message, byText.size(), 1),
                    (first, _) ->
                            new Arrival(first.message(), first.position(), first.count() + 1));
        }
        onChange.run();
    }

    public synchronized boolean contains(String text) {
        return byText.containsKey(text);
    }

    public synchronized Arrival arrival(String text) {
        return Objects.requireNonNull(byText.get(text), text);
    }

    /** The topic's last text; empty if there is none. */
    public synchronized String latest(String topic) {
        return latest.getOrDefault(topic, "");
    }

    @Override
    public String toString() {
        return owner;
    }
}
