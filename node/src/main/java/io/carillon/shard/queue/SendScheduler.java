package io.carillon.shard.queue;

import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.record.SessionRow;
import io.carillon.record.ShardRecord;
import io.carillon.session.DurableSession;
import io.carillon.session.GrowingWindow;
import io.carillon.session.Outbox;
import io.carillon.session.OutboxSender;
import io.carillon.shard.api.ClientChannel;
import io.carillon.shard.api.ConsumerLag;
import io.carillon.shard.replay.StreamReaders;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ClientEffects;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.state.SinkQueue;
import io.carillon.shard.store.ShardStopped;
import io.carillon.shard.will.StoredWills;
import io.carillon.storage.StorageException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends durable sessions' messages to their clients, once per turn and client, however many have
 * arrived.
 */
public final class SendScheduler {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.shard");

    /** Further clients, as after a broadcast, are served in the next turns. */
    private static final int TURN_CLIENTS_MAX = 512;

    private final ShardContext shard;
    private final LinkedHashSet<Client> due = new LinkedHashSet<>();

    public SendScheduler(ShardContext shard) {
        this.shard = shard;
    }

    public void wake(Client client) {
        if (client.isConnected()) {
            if (due.isEmpty()) {
                shard.loop().atTurnEnd(this::run);
            }
            due.add(client);
        } else {
            SinkQueue sink = client.sink();
            if (sink != null) {
                sink.wake();
                resumeReplay(client);
            } else if (client.subscriber != null && client.subscriber.dispatcher != null) {
                client.subscriber.dispatcher.wake();
            }
        }
    }

    /** Continues the client's retained replay and stream readers, if it has any. */
    public void resumeReplay(Client client) {
        QueuedRetainedFeed feed = QueuedRetainedFeed.pending(shard, client, this);
        if (feed != null) {
            feed.resume();
        }
        StreamReaders readers = StreamFeed.readers(shard, client, this);
        if (readers != null) {
            readers.resume();
        }
    }

    public void allowWindow(Client client, DurableSession session, int ceiling) {
        OutboxSender sender = session.outbox().sender();
        if (sender != null) {
            sender.allowWindow(ceiling);
            wake(client);
        }
    }

    /** Tells the connection once a pause has taken effect. */
    public void confirmPause(Client client, DurableSession session) {
        OutboxSender sender = session.outbox().sender();
        ClientChannel channel = client.listening();
        if (sender != null && channel != null && sender.tryConfirmPause()) {
            channel.paused();
        }
    }

    private void run() {
        List<Client> now = new ArrayList<>();
        while (now.size() < TURN_CLIENTS_MAX && !due.isEmpty()) {
            now.add(due.removeFirst());
        }
        if (!due.isEmpty()) {
            shard.loop().atTurnEnd(this::run);
        }
        long nowMillis = shard.clock().earliestMillis();
        for (Client client : now) {
            DurableSession session = client.session;
            if (session != null && client.isConnected()) {
                shard.journal()
                        .attempt(() -> send(client, session, nowMillis), e -> failed(client, e));
            }
        }
    }

    private void send(Client client, DurableSession session, long nowMillis) {
        ClientEffects effects = new ClientEffects(shard, client);
        session.outbox().sendQueued(nowMillis, effects);
        effects.flush();
        confirmPause(client, session);
        if (shard.queues().isMemoryFull()) {
            forgetReadAhead();
        }
        tendWindow(session, effects, nowMillis);
        if (session.outbox().needsPromptCommit()) {
            settle(client, session);
        } else {
            shard.journal().defer(() -> settle(client, session));
        }
        client.requireSubscriber().updateStalled(shard);
        if (session.outbox().backlogWills() != null) {
            new WillRepair(shard, client, session, this).resume();
        }
        resumeReplay(client);
    }

    /** Sends the messages before a position now, and the rest at the end of the turn. */
    void sendBefore(Client client, DurableSession session, long endSeq) {
        shard.journal()
                .attempt(
                        () -> {
                            ClientEffects effects = new ClientEffects(shard, client);
                            session.outbox()
                                    .sendBefore(endSeq, shard.clock().earliestMillis(), effects);
                            effects.flush();
                            wake(client);
                        },
                        e -> failed(client, e));
    }

    private void failed(Client client, RuntimeException e) {
        boolean lost =
                (e instanceof ShardStopped || e instanceof StorageException)
                        && shard.journal().isLost();
        if (!(e instanceof ShardStopped)) { // the shard has logged why it stopped
            LOG.error("shard {} can't send to {}", shard.number(), client.id, e);
        }
        ClientChannel channel = client.channel;
        if (channel != null && !lost) {
            channel.close(
                    ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR, ShardStopped.reasonForClient(e));
        }
    }

    private void tendWindow(DurableSession session, ClientEffects effects, long nowMillis) {
        OutboxSender sender = session.outbox().sender();
        GrowingWindow window = sender == null ? null : sender.growing();
        if (window != null && shard.journal().takesMore()) {
            window.storeIfNeeded(sentMax -> storeSentMax(session, sentMax, effects));
            long roundTripMillis = window.sampleLag(nowMillis);
            if (roundTripMillis > 0) {
                List<String> filters =
                        session.subscriptions().values().stream()
                                .limit(ConsumerLag.FILTERS_MAX)
                                .map(each -> each.filter().pattern())
                                .toList();
                shard.metrics().consumerLag.fromShard(roundTripMillis, filters);
            }
        }
    }

    private void storeSentMax(DurableSession session, int sentMax, ClientEffects effects) {
        if (sentMax > session.row().sentMax()) {
            SessionRow row = StoredWills.read(shard, session.row()).withSentMax(sentMax);
            effects.append(new ShardRecord.SessionSaved(row, false));
            session.replace(StoredWills.connected(row));
        }
    }

    /**
     * Frees the read-ahead of all clients. Otherwise slow readers would keep theirs, and leave no
     * memory for others.
     */
    private void forgetReadAhead() {
        for (Client client : shard.connected()) {
            DurableSession session = client.session;
            if (session != null) {
                session.outbox().forgetReadAhead();
            }
        }
    }

    /** Resumes sending once the completed messages are durable. */
    private void settle(Client client, DurableSession session) {
        Outbox outbox = session.outbox();
        if (outbox.isUnsettled()) {
            long done = outbox.doneEver();
            shard.journal()
                    .whenDurable(
                            () -> {
                                outbox.settled(done);
                                wake(client);
                            });
        }
    }
}
