package io.carillon.shard.work;

import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.shard.api.ClientChannel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A connection that takes jobs, and its window. */
final class Worker {
    private static final long WINDOW_BYTES = 1 << 20;
    private static final int PACKET_IDS = 65_535;

    final long attachment;
    final ClientChannel channel;

    private final int receiveMaximum;
    private final LinkedHashMap<Integer, Job> inFlight = new LinkedHashMap<>();
    private final List<Packet> unsent = new ArrayList<>();
    private int window;
    private long bytes;
    private int lastPacketId;

    /** Since its oldest job became the oldest. */
    private int busyTicks;

    Worker(long attachment, ClientChannel channel, int receiveMaximum) {
        this.attachment = attachment;
        this.channel = channel;
        this.receiveMaximum = receiveMaximum;
    }

    void limitWindow(int inflightMax) {
        window = Math.min(receiveMaximum, inflightMax);
    }

    int load() {
        return inFlight.size();
    }

    boolean hasRoom() {
        return inFlight.size() < window && bytes < WINDOW_BYTES;
    }

    /** Oldest first. */
    Collection<Job> jobs() {
        return inFlight.values();
    }

    void assign(Job job) {
        do {
            lastPacketId = lastPacketId % PACKET_IDS + 1;
        } while (inFlight.putIfAbsent(lastPacketId, job) != null);
        bytes += job.entry.bytes();
        unsent.add(new Publish(job.message, QoS.AT_LEAST_ONCE, false, false, lastPacketId));
    }

    void flush() {
        if (!unsent.isEmpty()) {
            channel.send(List.copyOf(unsent));
            unsent.clear();
        }
    }

    @Nullable Job acknowledge(int packetId) {
        if (busyTicks > 0 && inFlight.firstEntry().getKey() == packetId) {
            busyTicks = 0;
        }
        Job job = inFlight.remove(packetId);
        bytes -= job == null ? 0 : job.entry.bytes();
        return job;
    }

    /** Called about once a second. True if it has spent too long on one job. */
    boolean tick(long timeoutMillis) {
        return !inFlight.isEmpty() && 1_000L * busyTicks++ >= timeoutMillis;
    }
}
