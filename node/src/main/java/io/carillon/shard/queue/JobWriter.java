package io.carillon.shard.queue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.record.Queued;
import io.carillon.record.Stamp;
import io.carillon.session.DurableSession;
import io.carillon.shard.api.Publication;
import io.carillon.shard.state.DurableSubscriber;
import io.carillon.shard.state.ExpiredMessages;
import io.carillon.shard.state.ShardContext;
import org.jspecify.annotations.Nullable;

/** Queues messages for work queues. */
final class JobWriter {
    private JobWriter() {}

    /** Stores the queue's copy of a message; null if the queue is full. */
    static @Nullable Queued offer(
            ShardContext shard, DurableSubscriber queue, Publication publication, boolean reserve) {
        Message job =
                new Stamp(shard.now(), publication.publisherId(), null)
                        .onExpiring(publication.message());
        DurableSession session = queue.session();
        ExpiredMessages.makeRoom(shard, queue, job.bytes());
        if (session.outbox().isFullFor(job.bytes())) {
            if (!reserve) {
                return null;
            }
            shard.metrics().reserveUsed.increment();
        }
        Queued queued =
                session.outbox()
                        .append(job, QoS.AT_LEAST_ONCE, false, Publish.NO_IDENTIFIERS, null);
        shard.queues().addCopy(session.row().session(), queued);
        if (queue.dispatcher != null) {
            queue.dispatcher.queued(queued);
        }
        return queued;
    }
}
