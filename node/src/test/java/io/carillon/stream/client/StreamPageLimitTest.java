package io.carillon.stream.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.loop.ManualLoop;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.stream.PageMemory;
import io.carillon.stream.StreamEntry;
import io.carillon.stream.StreamId;
import io.carillon.stream.StreamLayout;
import io.carillon.stream.StreamPage;
import io.carillon.stream.StreamRead;
import io.carillon.stream.partition.PartitionId;
import io.carillon.stream.partition.PartitionResponse;
import io.carillon.stream.partition.PartitionResponse.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Partition 0 responds at once, and partition 1 when the test lets it. */
final class StreamPageLimitTest {
    private static final StreamRead READ =
            StreamRead.of(
                    StreamLayout.initial(new StreamId("s", 0, 2, false, 0)), TopicFilter.of("#"));

    private final StreamEntry entry =
            new StreamEntry(
                    0,
                    0,
                    0,
                    Message.of(Topic.of("a"), new byte[1 << 20]),
                    QoS.AT_MOST_ONCE,
                    false,
                    null,
                    null);
    private final ManualLoop loop = new ManualLoop("streams");
    private final CompletableFuture<PartitionResponse> late = new CompletableFuture<>();
    private final PageScheduler scheduler =
            new PageScheduler(
                    new PartitionCalls(loop, (partition, _) -> respond(partition)), 2 << 20);
    private final List<StreamPage> pages = new ArrayList<>();
    private int lateRequests;

    private CompletableFuture<PartitionResponse> respond(PartitionId partition) {
        if (partition.number() == 0) {
            return CompletableFuture.completedFuture(new Slice(List.of(entry), 1, 0, 0, true));
        }
        lateRequests++;
        return late;
    }

    private void read(int count, int... partitions) {
        for (int i = 0; i < count; i++) {
            scheduler.submit(
                    slices -> PageMerge.read(slices, READ, partitions).thenAccept(pages::add));
        }
        loop.runUntilIdle();
    }

    @Test
    void aSilentPartitionGetsFewRequestsAndDelaysOthersOnlyBriefly() {
        read(100, 0, 1);
        loop.advanceMillis(500);
        assertEquals(4, lateRequests);
        assertEquals(96, pages.size());
        assertTrue(
                pages.stream().allMatch(page -> page.unavailable() && page.entries().size() == 1));

        pages.clear();
        late.complete(new Slice(List.of(), 0, 0, 0, true));
        loop.runUntilIdle();
        read(10, 0, 1);
        assertEquals(14, pages.size());
        assertTrue(pages.stream().noneMatch(StreamPage::unavailable));
    }

    @Test
    void aPageInTransitDelaysReadsAndAKeptOneDoesNot() {
        read(1, 0);
        PageMemory.Lease lease = scheduler.memory.lease();
        lease.charge(pages.removeFirst());
        read(10, 0);
        assertEquals(0, pages.size());

        assertTrue(lease.keep());
        loop.runUntilIdle();
        assertEquals(10, pages.size());
    }
}
