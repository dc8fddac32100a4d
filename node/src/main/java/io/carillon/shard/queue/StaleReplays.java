package io.carillon.shard.queue;

import io.carillon.mqtt.packet.Message;
import io.carillon.shard.api.Publication;
import io.carillon.shard.evict.EvictedSessions;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ShardContext;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A retained QoS 2 write may reach the store only with a retry, which this shard drops as a
 * duplicate. The sessions that were replayed the previous value in between read the topic again.
 */
record StaleReplays(ShardContext shard, SendScheduler scheduler, EvictedSessions evicted) {
    void check(Publication retry) {
        Message write = retry.message();
        if (!shard.replays().differingFrom(write).isEmpty()) {
            Runnable read = () -> shard.readRetained(write.topic(), row -> correct(retry, row));
            shard.routeAnnouncer().await(shard.number(), () -> shard.later(read));
        }
    }

    private void correct(Publication retry, @Nullable Message row) {
        Message write = retry.message();
        if (Arrays.equals(row == null ? new byte[0] : row.payload(), write.payload())) {
            for (String clientId : shard.replays().differingFrom(write)) {
                shard.later(() -> shard.whenWritable(() -> reread(clientId, retry)));
            }
            shard.replays().forget(write.topic());
        }
    }

    private void reread(String clientId, Publication retry) {
        Client loaded = shard.clients().get(clientId);
        Client client = loaded == null ? evicted.load(clientId) : loaded;
        if (client == null || client.session == null) {
            return;
        }
        if (!clientId.equals(retry.publisherId())
                || client.session.subscriptions().values().stream()
                        .noneMatch(each -> each.options().noLocal())) {
            QueuedRetainedFeed.of(shard, client, client.session, scheduler).missed(retry.message());
            scheduler.wake(client);
        }
    }
}
