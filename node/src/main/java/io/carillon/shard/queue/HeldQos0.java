package io.carillon.shard.queue;

import io.carillon.mqtt.packet.Message;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.DurableSubscriber;
import io.carillon.shard.state.ShardContext;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps live QoS 0 messages behind queued ones that only await their commit, so that a state does
 * not overtake its configuration. They never wait for the client's acknowledgements.
 */
final class HeldQos0 {
    private static final long BYTES_MAX = 4 << 20;
    private static final int OVERHEAD_BYTES = 256;

    private final ShardContext shard;
    private final SendScheduler scheduler;
    private final Map<Client, Integer> counts = new HashMap<>();
    private long bytes;

    HeldQos0(ShardContext shard, SendScheduler scheduler) {
        this.shard = shard;
        this.scheduler = scheduler;
    }

    boolean mustWait(DurableSubscriber subscriber) {
        return counts.containsKey(subscriber.client())
                || subscriber.session().outbox().isAboutToSend();
    }

    /**
     * Runs {@code send} after the commit, if the connection lasts. If false, the caller must queue
     * the message.
     */
    boolean hold(DurableSubscriber subscriber, Message message, Runnable send) {
        if (bytes >= Math.min(BYTES_MAX, shard.settings().memoryBytesMax())) {
            return false;
        }
        Client client = subscriber.client();
        long attachment = client.attachment;
        long position = subscriber.session().outbox().nextSeq();
        bytes += OVERHEAD_BYTES + message.bytes();
        counts.merge(client, 1, Integer::sum);
        shard.journal()
                .whenDurable(
                        () -> {
                            release(client, message);
                            if (subscriber.online() && client.attachment == attachment) {
                                scheduler.sendBefore(client, subscriber.session(), position);
                                send.run();
                            } else {
                                shard.metrics().droppedOffline.increment();
                            }
                        },
                        () -> release(client, message));
        return true;
    }

    private void release(Client client, Message message) {
        bytes -= OVERHEAD_BYTES + message.bytes();
        counts.computeIfPresent(client, (_, count) -> count == 1 ? null : count - 1);
    }
}
