package io.carillon.peers.route;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.race.Race;
import io.carillon.race.RaceLoop;
import java.util.ArrayList;
import java.util.List;

/** Other threads pass route changes to the cluster loop. */
public final class MailboxRaces {
    private MailboxRaces() {}

    /** A change that arrives as the loop finishes is not left behind. */
    public static final class AddDuringRun extends Race {
        private final RaceLoop loop = new RaceLoop();
        private final Mailbox mailbox = new Mailbox(loop);
        private final List<Integer> applied = new ArrayList<>();

        @Override
        protected void first() {
            mailbox.add(() -> applied.add(1));
        }

        @Override
        protected void second() {
            loop.run(mailbox::open);
        }

        @Override
        protected void verify() {
            loop.runUntilIdle();
            assertEquals(List.of(1), applied);
        }
    }
}
