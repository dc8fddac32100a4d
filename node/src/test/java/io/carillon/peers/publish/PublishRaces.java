package io.carillon.peers.publish;

import static io.carillon.session.PublishOutcome.NoSubscribers.NO_SUBSCRIBERS;
import static io.carillon.session.PublishOutcome.Stored.STORED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.delivery.PublishReceipt;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.race.Race;
import io.carillon.record.PublishSequence;
import io.carillon.session.PublishOutcome;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.Receipt;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Races between peer link threads (lanes) and shards that work on the same publications. */
public final class PublishRaces {
    private PublishRaces() {}

    /** The publisher gets one outcome, and a success never hides a rejection. */
    public static final class WorstOutcome extends Race {
        private final PublishOutcome rejected = PublishOutcome.Reason.DISK_FULL.because("full");
        private final List<PublishOutcome> outcomes = new ArrayList<>();
        private final PublishReceipt receipt = new PublishReceipt(outcomes::add);
        private final Receipt share = receipt.share();

        @Override
        protected void first() {
            share.done(rejected);
        }

        @Override
        protected void second() {
            receipt.share().done(NO_SUBSCRIBERS);
            receipt.seal();
        }

        @Override
        protected void verify() {
            assertEquals(List.of(rejected), outcomes);
        }
    }

    /** A SUBACK waits for earlier retained messages, and is released once. */
    public static final class RetainedBeforeSuback extends Race {
        private final PendingRetained pending = new PendingRetained();
        private final Receipt earlier = pending.count(_ -> {});
        private final AtomicInteger releases = new AtomicInteger();

        @Override
        protected void first() {
            pending.count(_ -> {}).done(STORED);
            assertEquals(0, releases.get());
            earlier.done(STORED);
        }

        @Override
        protected void second() {
            pending.whenDone(releases::incrementAndGet);
        }

        @Override
        protected void verify() {
            assertEquals(1, releases.get());
            assertEquals(0, pending.waiting());
        }
    }

    /** A shared group gets one of two copies of a QoS 2 message. */
    public static final class CopiesOnTwoLanes extends Race {
        private final SharedDeduplication given = new SharedDeduplication();
        private final PublishSequence sequence = new PublishSequence(1, 1, true);
        private final boolean[] taken = new boolean[2];

        @Override
        protected void first() {
            taken[0] = given.take(sequence, "$share/g/a");
        }

        @Override
        protected void second() {
            taken[1] = given.take(sequence, "$share/g/a");
        }

        @Override
        protected void verify() {
            assertNotEquals(taken[0], taken[1]);
        }
    }

    /** A message of a former connection never follows one of the current connection. */
    public static final class ReconnectedPublisher extends Race {
        private final TransientOrder order = new TransientOrder(2, 2);
        private final Message message = Message.of(Topic.of("a"), new byte[0]);
        private volatile long lastAttachment;

        @Override
        protected void first() {
            deliver(1);
        }

        @Override
        protected void second() {
            deliver(2);
        }

        private void deliver(long attachment) {
            order.deliverUnlessStale(
                    new Publication(
                            message,
                            QoS.AT_LEAST_ONCE,
                            false,
                            "client",
                            attachment,
                            null,
                            null,
                            Publication.Source.PUBLISHER),
                    () -> {
                        lastAttachment = attachment;
                        return STORED;
                    });
        }

        @Override
        protected void verify() {
            assertEquals(2, lastAttachment);
        }
    }

    /** The budget that all lanes share returns to zero. */
    public static final class SharedBudget extends Race {
        private final DeliveryBudget budget = new DeliveryBudget(100, 1_000);

        @Override
        protected void first() {
            budget.add(DeliveryStream.State.AVAILABLE, 1, 200);
            assertTrue(budget.congested());
            budget.add(DeliveryStream.State.AVAILABLE, -1, -200);
        }

        @Override
        protected void second() {
            first();
        }

        @Override
        protected void verify() {
            assertEquals(0, budget.total());
        }
    }
}
