package io.carillon.testing.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OneAtATimeTest {
    private final List<Runnable> timers = new ArrayList<>();
    private final OneAtATime shared = new OneAtATime(timers::add);
    private int stops;

    private record Nodes(Runnable stop) implements OneAtATime.Large {
        @Override
        public String outputs() {
            return "";
        }

        @Override
        public void close() {
            stop.run();
        }
    }

    @Test
    void nodesStopOnlyAfterTheIdleTimeOfTheirLastUser() throws Exception {
        AutoCloseable first = shared.lease();
        shared.take("a", Nodes.class, () -> new Nodes(() -> stops++));
        shared.lease().close();
        timers.removeFirst().run();
        first.close();
        shared.lease().close();
        timers.removeFirst().run();
        assertEquals(0, stops);

        timers.removeFirst().run();
        assertEquals(1, stops);
    }

    @Test
    void aFailureToStopIdleNodesIsReported() throws Exception {
        Runnable leaking =
                () -> {
                    throw new AssertionError("leak");
                };
        shared.take("a", Nodes.class, () -> new Nodes(leaking));
        shared.lease().close();
        timers.removeFirst().run();

        assertEquals(
                "leak", assertThrows(AssertionError.class, shared::close).getCause().getMessage());
    }
}
