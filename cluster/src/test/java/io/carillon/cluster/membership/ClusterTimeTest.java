package io.carillon.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.cluster.DiskId;
import io.carillon.cluster.Incarnation;
import io.carillon.cluster.NodeId;
import io.carillon.loop.GuardedClock;
import io.carillon.loop.ManualLoop;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node whose clock is an hour ahead of that of the others. */
final class ClusterTimeTest {
    private static final long NOW = Instant.parse("2027-03-01T12:00:00Z").toEpochMilli();
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private final ManualLoop loop = new ManualLoop("cluster");
    private final Members members = new Members(loop, loop.clock(), card(1));
    private final GuardedClock clock =
            new GuardedClock(() -> Instant.ofEpochMilli(NOW + HOUR), () -> 0);
    private boolean serving;
    private final ClusterTime time =
            new ClusterTime(
                    () -> Instant.ofEpochMilli(NOW + HOUR),
                    () -> NOW,
                    members,
                    clock,
                    () -> serving);

    private static MemberCard card(int number) {
        return new MemberCard(
                node(number),
                new Incarnation(new DiskId(0, number), 1, number),
                new HostPort("127.0.0.1", number),
                new Release(0, 1, 0),
                16,
                3,
                "",
                false,
                Map.of(),
                1,
                false,
                0);
    }

    private static NodeId node(int number) {
        return new NodeId("n" + number);
    }

    private void present(int nodes) {
        List<MemberCard> cards =
                IntStream.rangeClosed(1, nodes).mapToObj(ClusterTimeTest::card).toList();
        loop.execute(() -> members.update(cards));
        loop.runUntilIdle();
    }

    private void tells(int number, long aheadMillis) {
        byte[] told = ByteBuffer.allocate(Long.BYTES).putLong(aheadMillis).array();
        loop.execute(() -> time.changed(node(number), Map.of("ahead", told), Set.of()));
        loop.runUntilIdle();
    }

    @BeforeEach
    void threeNodes() {
        present(3);
    }

    @Test
    void itIsThatOfMostNodes() {
        assertEquals(NOW + HOUR, time.millis());
        tells(2, 0);
        tells(3, -20);
        assertEquals(NOW, time.millis());
        assertEquals(NOW, clock.millis());
    }

    @Test
    void nodesOfAnotherHazelcastClusterCount() {
        time.observed(node(2), NOW);
        time.observed(node(3), NOW - 20);
        assertEquals(NOW, clock.millis());
    }

    @Test
    void aDepartedNodeDoesNotCount() {
        tells(2, HOUR);
        tells(3, HOUR);
        tells(2, 0);
        assertEquals(NOW + HOUR, time.millis());
        present(2);
        tells(2, 0);
        assertEquals(NOW, time.millis());
    }

    @Test
    void onceTheNodeServesItsClockFollowsCarefully() {
        serving = true;
        tells(2, 0);
        tells(3, 0);
        assertEquals(NOW, time.millis());
        assertEquals(NOW + HOUR, clock.millis());
    }
}
