package io.carillon.net.subscribe;

import io.carillon.loop.AnyThread;
import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.net.connection.Broker;
import io.carillon.net.connection.ClientConnection;
import io.carillon.record.Principal;
import io.carillon.session.Delivery;
import io.carillon.session.DropListener;
import io.carillon.session.SessionCommand;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.Attached;
import io.carillon.shard.api.ClientChannel;
import io.carillon.shard.api.JobOutcome;
import io.carillon.shard.api.WorkQueueSpec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Joins a clean session to a work queue. It attaches to the queue's shard like a connection of its
 * own, and so follows that shard's leader.
 */
@OnEventLoop
final class WorkerLink implements ClientChannel {
    private final ClientConnection connection;
    private final Broker broker;
    private final TransientSubscriber subscriber;
    private final Subscription subscription;
    private final String workerId;
    private final int[] identifiers;
    private final List<Packet> acknowledgements = new ArrayList<>();
    private long attachment;
    private int leaderChanges;
    private boolean left;

    /** One delivery. Its packet identifier means something only to the leader that sent it. */
    private final class Job implements Delivery.Job {
        private final int leader = leaderChanges;
        private final int packetId;

        Job(int packetId) {
            this.packetId = packetId;
        }

        @Override
        public void acknowledged(ReasonCode reason) {
            if (reason.isError()) {
                report(JobOutcome.REJECTED, "a worker rejected it: " + reason);
            } else {
                report(JobOutcome.DONE, null);
            }
        }

        @Override
        public void notSent(DropListener.Cause cause) {
            if (cause == DropListener.Cause.NOT_ALLOWED
                    && !broker.access()
                            .maySubscribe(
                                    subscriber.identity(),
                                    subscription.filter(),
                                    QoS.AT_LEAST_ONCE)) {
                // Otherwise it would turn the whole queue into dead letters.
                close(
                        ReasonCode.NOT_AUTHORIZED,
                        "the ACL no longer allows " + subscription.filter());
            } else {
                report(
                        JobOutcome.NOT_SENT,
                        switch (cause) {
                            case NOT_ALLOWED -> "the ACL denied its topic";
                            case TOO_LARGE -> "it was too large for its worker";
                            default -> null;
                        });
            }
        }

        private void report(JobOutcome outcome, @Nullable String cause) {
            if (leader == leaderChanges && !left) {
                acknowledgements.add(outcome.encode(packetId, cause));
                if (acknowledgements.size() == 1) {
                    post(WorkerLink.this::flush);
                }
            }
        }
    }

    WorkerLink(
            ClientConnection connection,
            Broker broker,
            TransientSubscriber subscriber,
            Subscription subscription,
            WorkQueueSpec queue) {
        this.connection = connection;
        this.broker = broker;
        this.subscriber = subscriber;
        this.subscription = subscription;
        this.workerId = queue.workerId();
        this.identifiers =
                subscription.identifier() == 0
                        ? Publish.NO_IDENTIFIERS
                        : new int[] {subscription.identifier()};
    }

    Subscription subscription() {
        return subscription;
    }

    void join() {
        broker.sessions()
                .attach(
                        new AttachRequest(
                                workerId,
                                Principal.ANONYMOUS,
                                true,
                                0,
                                subscriber.session().windowSize(),
                                null,
                                this));
    }

    /** Other workers get what is not acknowledged by now. */
    void leave() {
        flush();
        left = true;
        if (attachment != 0) {
            broker.sessions().execute(workerId, attachment, new SessionCommand.Detach(true, -1));
        }
    }

    private void flush() {
        if (!acknowledgements.isEmpty()) {
            broker.sessions()
                    .execute(
                            workerId,
                            attachment,
                            new SessionCommand.Packets(List.copyOf(acknowledgements)));
            acknowledgements.clear();
        }
    }

    @AnyThread
    @Override
    public void attached(Attached attached) {
        post(
                () -> {
                    attachment = attached.attachment();
                    if (left) {
                        leave();
                    } else if (!attached.durable()) {
                        refused(
                                ReasonCode.SERVER_UNAVAILABLE,
                                "the queue's leader runs an earlier release; upgrade all nodes");
                    }
                });
    }

    @AnyThread
    @Override
    public void send(List<Packet> packets) {
        post(
                () -> {
                    for (Packet packet : packets) {
                        if (!left && packet instanceof Publish job) {
                            subscriber.deliverJob(
                                    new Delivery(
                                            job.message(),
                                            QoS.AT_LEAST_ONCE,
                                            false,
                                            identifiers,
                                            null,
                                            new Job(job.packetId())));
                        }
                    }
                });
    }

    @AnyThread
    @Override
    public void leaderChanged() {
        post(
                () -> {
                    leaderChanges++;
                    acknowledgements.clear();
                    broker.sessions().leaderChangeSeen(workerId, attachment);
                });
    }

    @AnyThread
    @Override
    public void refused(ReasonCode reason, String cause) {
        close(
                ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR,
                "cannot join " + subscription.filter() + ": " + cause);
    }

    @AnyThread
    @Override
    public void close(ReasonCode reason, String cause) {
        post(
                () -> {
                    if (!left) {
                        connection.close(reason, cause);
                    }
                });
    }

    /** The worker's window bounds what is sent. */
    @AnyThread
    @Override
    public boolean congested() {
        return false;
    }

    private void post(Runnable task) {
        connection.deliveryLoop().post(task);
    }
}
