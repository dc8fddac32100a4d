package io.carillon.peers.publish;

import static io.carillon.session.PublishOutcome.NoSubscribers.NO_SUBSCRIBERS;
import static io.carillon.session.PublishOutcome.Stored.STORED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.carillon.delivery.PublishReceipt;
import io.carillon.race.Race;
import io.carillon.record.PublishSequence;
import io.carillon.session.PublishOutcome;
import io.carillon.shard.api.Receipt;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Lanes and shards work on the same publications. */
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
}
