package io.carillon.shard.queue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.RetainedRow;
import io.carillon.session.BacklogWills;
import io.carillon.session.DurableSession;
import io.carillon.session.MessageKind;
import io.carillon.session.OutboxSender;
import io.carillon.shard.api.RetainedPage;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ShardContext;
import io.carillon.topic.TopicSets;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Follows a client's {@link BacklogWills} with the current values of their topics, one batch at a
 * time.
 */
final class WillRepair {
    private static final int BATCH_TOPICS = 64;
    private static final long RETRY_MILLIS = 250;

    private final ShardContext shard;
    private final Client client;
    private final DurableSession session;
    private final SendScheduler scheduler;
    private final RetainedWriter writer;
    private final @Nullable OutboxSender sender;
    private int unanswered;
    private boolean incomplete;

    WillRepair(ShardContext shard, Client client, DurableSession session, SendScheduler scheduler) {
        this.shard = shard;
        this.client = client;
        this.session = session;
        this.scheduler = scheduler;
        this.writer = new RetainedWriter(shard, client, session, scheduler);
        this.sender = session.outbox().sender();
    }

    /** Begins a batch if one is due. At its end the client is woken, which begins the next. */
    void resume() {
        BacklogWills wills = session.outbox().backlogWills();
        if (wills == null || wills.comparing || !wills.isDue(session.outbox())) {
            return;
        }
        if (wills.takeOverflow()) {
            QueuedRetainedFeed feed = QueuedRetainedFeed.of(shard, client, session, scheduler);
            session.subscriptions().values().stream()
                    .filter(each -> each.wantsRetained(true))
                    .toList()
                    .forEach(feed::restart);
            return;
        }
        wills.comparing = true;
        List<Topic> topics = wills.next(BATCH_TOPICS);
        unanswered = topics.size();
        // After the barrier, the retained store has every change that this shard has seen.
        shard.routeAnnouncer()
                .await(
                        shard.number(),
                        () -> shard.later(() -> topics.forEach(topic -> read(wills, topic))));
    }

    private void read(BacklogWills wills, Topic topic) {
        shard.retained()
                .read(
                        shard.retained().retained(TopicFilter.of(topic.name())),
                        page -> shard.later(() -> receive(wills, topic, page)));
    }

    private void receive(BacklogWills wills, Topic topic, RetainedPage page) {
        try {
            incomplete |=
                    page.stalled() || !isSameConnection() || !repair(wills, topic, page.rows());
        } finally {
            if (--unanswered == 0) {
                shard.schedule(
                        incomplete ? RETRY_MILLIS : 0,
                        () -> {
                            wills.comparing = false;
                            scheduler.wake(client);
                        });
            }
        }
    }

    private boolean isSameConnection() {
        return sender != null && sender.equals(session.outbox().sender()) && !session.ended();
    }

    /** Returns false if the value has to wait for room. */
    private boolean repair(BacklogWills wills, Topic topic, List<RetainedRow> found) {
        RetainedRow current =
                found.isEmpty()
                        ? new RetainedRow(Message.of(topic, new byte[0]), QoS.AT_MOST_ONCE)
                        : found.getFirst();
        Message message = current.message();
        List<Subscription> matching =
                session.subscriptions().values().stream()
                        .filter(
                                each ->
                                        !each.filter().isShared()
                                                && TopicSets.matches(
                                                        each.filter().pattern(), topic.name()))
                        .toList();
        if (!writer.wants(current)
                || matching.isEmpty()
                || matching.stream()
                        .anyMatch(each -> !wills.lacks(message, writer.qos(current, each)))) {
            session.outbox().hasCurrentValue(topic);
            return true;
        }
        if (!writer.hasRoom(message.bytes()) || !shard.journal().takesMore()) {
            return false;
        }
        Subscription subscription =
                Collections.max(
                        matching, Comparator.comparing(each -> each.options().maximumQos()));
        writer.add(
                message,
                writer.qos(current, subscription),
                subscription.options().retainAsPublished(),
                subscription.identifier(),
                MessageKind.RETAINED);
        if (shard.settings().isClustered()) {
            shard.replays().add(client.id, message);
        }
        return true;
    }
}
