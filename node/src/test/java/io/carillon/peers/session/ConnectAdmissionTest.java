package io.carillon.peers.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.loop.ManualClock;
import io.carillon.loop.ManualLoop;
import io.carillon.peers.session.TestConnection.Options;
import io.carillon.record.Principal;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.Attached;
import io.carillon.shard.api.ClientChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The pace of CONNECTs after a shard has stalled. */
class ConnectAdmissionTest {
    private static final int WINDOW = 8;

    private final ManualClock clock = new ManualClock(0);
    private final ManualLoop loop = new ManualLoop("link-0", clock);
    private final List<Connection> admitted = new ArrayList<>();
    private final ConnectAdmission admission =
            new ConnectAdmission(
                    loop, new FailoverPriority(loop, () -> true), WINDOW, 60_000, admitted::add);

    @Test
    void theWholeWindowIsOpenAfterAStallOfTenSeconds() {
        ClientChannel channel =
                TestConnection.ask(TestCluster.of(1, 1).nodes.getFirst(), "d", Options.DURABLE);
        AttachRequest request =
                new AttachRequest("d", Principal.ANONYMOUS, false, 60, 1, null, channel);
        IntStream.range(0, 200).forEach(i -> admission.offer(new Connection(request, i, 0)));
        for (int millis = 0; millis < 10_500; millis += 100) {
            clock.advanceMillis(100);
            loop.runUntilIdle();
        }

        admitted.forEach(connection -> connection.attached(new Attached(1, false, true)));
        admitted.clear();
        loop.runUntilIdle();

        assertEquals(WINDOW, admitted.size());
    }
}
