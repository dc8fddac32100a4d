package io.carillon.admin.trace;

import io.carillon.api.v1.Busy;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Publish;
import io.carillon.session.DropRecord;
import io.carillon.session.Watcher;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Counts messages by client and topic. Under load it samples randomly, and weights each sample by
 * the sampling rate. Any thread.
 */
final class TrafficSample implements Watcher {
    /** After this many samples, the sampling rate is halved. */
    private static final int SAMPLES = 10_000;

    /** The limit for distinct names. Busy ones appear early, so they are included. */
    private static final int NAMES_MAX = 20_000;

    private static final class Count {
        private long messages;
        private long bytes;
    }

    private final Map<String, Count> clients = new HashMap<>();
    private final Map<String, Count> topics = new HashMap<>();
    private volatile int oneOf = 1;
    private int samples;

    @Override
    public void packet(Party client, boolean received, Packet packet) {
        int weight = oneOf;
        if (packet instanceof Publish publish
                && (weight == 1 || ThreadLocalRandom.current().nextInt(weight) == 0)) {
            add(client.clientId(), received, publish.message(), weight);
        }
    }

    @Override
    public void decided(Party client, DropRecord drop) {}

    private synchronized void add(String client, boolean received, Message message, int weight) {
        count(clients, client, message, weight);
        if (received) {
            count(topics, message.topic().name(), message, weight);
        }
        if (++samples % SAMPLES == 0) {
            oneOf = 2 * weight;
        }
    }

    private static void count(Map<String, Count> all, String name, Message message, int weight) {
        Count count = all.get(name);
        if (count == null) {
            if (all.size() == NAMES_MAX) {
                return;
            }
            count = new Count();
            all.put(name, count);
        }
        count.messages += weight;
        count.bytes += (long) weight * message.bytes();
    }

    synchronized List<Busy> clients(int rows, double seconds) {
        return busiest(clients, rows, seconds);
    }

    synchronized List<Busy> topics(int rows, double seconds) {
        return busiest(topics, rows, seconds);
    }

    private static List<Busy> busiest(Map<String, Count> all, int rows, double seconds) {
        return all.entrySet().stream()
                .sorted(
                        Comparator.comparingLong(
                                        (Map.Entry<String, Count> each) -> each.getValue().messages)
                                .reversed())
                .limit(rows)
                .map(each -> busy(each.getKey(), each.getValue(), seconds))
                .toList();
    }

    private static Busy busy(String name, Count count, double seconds) {
        return Busy.newBuilder()
                .setName(name)
                .setMessagesPerSecond(count.messages / seconds)
                .setBytesPerSecond(count.bytes / seconds)
                .build();
    }
}
