package io.carillon.shard.api;

import io.carillon.mqtt.packet.Subscription;
import io.carillon.record.QueueGap;
import io.carillon.record.SessionRow;
import io.carillon.session.QueueSize;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client's session, as the leader of its shard describes it.
 *
 * @param row what is stored: of its durable session, or of the will of a client without one; null
 *     if that is nothing
 * @param connected whether a connection is its client's, at any node
 * @param queue of a durable session; else null
 * @param subscriptions of a durable session, those that were asked for
 * @param subscriptionCount how many it has
 * @param borrows whether its queue may exceed its limits, on the disk budget
 */
public record SessionInfo(
        int shard,
        String clientId,
        @Nullable SessionRow row,
        boolean connected,
        @Nullable QueueSize queue,
        List<Subscription> subscriptions,
        int subscriptionCount,
        boolean borrows,
        QueueGap gap) {}
