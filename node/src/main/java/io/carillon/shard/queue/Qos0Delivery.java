package io.carillon.shard.queue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.session.DropRecord;
import io.carillon.session.Outbox;
import io.carillon.session.OutboxSender;
import io.carillon.session.UnsentStatuses;
import io.carillon.shard.api.Publication;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ClientEffects;
import io.carillon.shard.state.DurableSubscriber;
import io.carillon.shard.state.ShardContext;
import io.carillon.topic.Target;

/** Gets QoS 0 messages to persistent sessions, without a queue entry where order allows it. */
final class Qos0Delivery {
    private final ShardContext shard;
    private final SendScheduler scheduler;
    private final HeldQos0 held;

    Qos0Delivery(ShardContext shard, SendScheduler scheduler) {
        this.shard = shard;
        this.scheduler = scheduler;
        this.held = new HeldQos0(shard, scheduler);
    }

    /** Sends or drops the message; false if it has to be queued. */
    boolean deliver(
            Publication publication, boolean retain, Target target, DurableSubscriber subscriber) {
        Message message = publication.message();
        if (subscriber.online()) {
            Publish packet =
                    new Publish(
                            message, QoS.AT_MOST_ONCE, retain, false, 0, target.identifiers(), 0);
            return send(publication, packet, subscriber);
        }
        if (queuesWhileOffline(publication, subscriber)) {
            return false;
        }
        shard.metrics().droppedOffline.increment();
        shard.decided(
                subscriber.client(), message.topic(), QoS.AT_MOST_ONCE, DropRecord.Reason.OFFLINE);
        return true;
    }

    /** A takeover leaves no gap, unless filling it could displace acknowledged messages. */
    private boolean queuesWhileOffline(Publication publication, DurableSubscriber subscriber) {
        Outbox outbox = subscriber.session().outbox();
        return shard.settings().qos0WhileOffline()
                || (subscriber.client().takingOver
                        && !outbox.isCrowded()
                        && !outbox.isFullFor(publication.message().bytes()));
    }

    /** Sends or drops the packet; false if it has to be queued behind other QoS 0 messages. */
    private boolean send(Publication publication, Publish packet, DurableSubscriber subscriber) {
        Client client = subscriber.client();
        Outbox outbox = subscriber.session().outbox();
        OutboxSender sender = outbox.sender();
        UnsentStatuses statuses = outbox.unsentStatuses();
        String publisher = publication.publisherId();
        if (statuses != null
                && statuses.blocks(publisher, publication.retain(), packet.message().topic())) {
            if (statuses.hold(publisher, publication.retain(), packet)) {
                RetainedFeed.noteDelivered(shard, scheduler, publication, client);
            } else {
                dropAsSlow(publication, subscriber);
            }
        } else if (outbox.holdsQos0()) {
            if (sender == null || !sender.followQos0(packet)) {
                return false;
            }
            RetainedFeed.noteDelivered(shard, scheduler, publication, client);
        } else if (held.mustWait(subscriber)) {
            // Already now, or a replay could queue an older value behind it.
            RetainedFeed.noteDelivered(shard, scheduler, publication, client);
            return held.hold(
                    subscriber,
                    packet.message(),
                    () -> sendOrDrop(publication, packet, subscriber));
        } else if (sendOrDrop(publication, packet, subscriber)) {
            RetainedFeed.noteDelivered(shard, scheduler, publication, client);
        }
        return true;
    }

    /** Returns false if the client reads too slowly. */
    private boolean sendOrDrop(
            Publication publication, Publish packet, DurableSubscriber subscriber) {
        Client client = subscriber.client();
        OutboxSender sender = subscriber.session().outbox().sender();
        ClientEffects effects = new ClientEffects(shard, client);
        if (!effects.congested()
                || (sender != null
                        && client.listening() != null
                        && sender.takeReserve(packet.message()))) {
            effects.send(packet);
            effects.flush();
            return true;
        }
        dropAsSlow(publication, subscriber);
        return false;
    }

    private void dropAsSlow(Publication publication, DurableSubscriber subscriber) {
        shard.metrics().droppedSlowReader.increment();
        shard.decided(
                subscriber.client(),
                publication.message().topic(),
                QoS.AT_MOST_ONCE,
                DropRecord.Reason.SLOW_READER);
        RetainedFeed.noteDropped(shard, scheduler, publication, subscriber);
    }
}
