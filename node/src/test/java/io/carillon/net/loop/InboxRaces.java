package io.carillon.net.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.race.Race;
import io.carillon.race.RaceLoop;
import java.util.ArrayList;
import java.util.List;

/** Other threads pass messages to an event loop. */
public final class InboxRaces {
    private InboxRaces() {}

    /** No message or wake-up is lost, and each sender keeps its order. */
    public static final class PushDuringDrain extends Race {
        private final Inbox<Integer> inbox = new Inbox<>();
        private final RaceLoop loop = new RaceLoop();
        private final List<Integer> received = new ArrayList<>();

        private void push(int item) {
            if (inbox.push(item, 10)) {
                loop.execute(() -> inbox.drain(received::add));
            }
        }

        @Override
        protected void first() {
            push(1);
            push(2);
        }

        @Override
        protected void second() {
            push(0);
            loop.runUntilIdle();
        }

        @Override
        protected void verify() {
            loop.runUntilIdle();
            assertTrue(received.remove(Integer.valueOf(0)));
            assertEquals(List.of(1, 2), received);
            assertEquals(0, inbox.bytes());
        }
    }
}
