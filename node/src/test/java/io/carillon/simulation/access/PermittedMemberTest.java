package io.carillon.simulation.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.access.AccessBench.Reader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A shared group gives each message to a member that may read it. */
final class PermittedMemberTest {
    private static final String GROUP = "$share/g/t/#";

    @TempDir Path directory;

    private static List<Integer> sorted(Reader... members) {
        return Stream.of(members).flatMap(each -> each.got.stream()).sorted().toList();
    }

    @ParameterizedTest
    @CsvSource({"false,true", "false,false", "true,true", "true,false"})
    void permittedMembersShareATopicEvenWhenBacklogged(boolean clustered, boolean clean)
            throws IOException {
        AccessBench bench =
                new AccessBench(
                        directory,
                        clustered,
                        Map.of("mqtt.shared.maxBacklog", 2, "mqtt.maxInflight", 2));
        Reader bob = bench.subscribe("bob", !clean, GROUP);
        Reader one = bench.subscribe("ann-1", clean, GROUP);
        Reader two = bench.subscribe("ann-2", clean, GROUP);
        List<Integer> owed = bench.publish(QoS.AT_MOST_ONCE, 10, "t/ann", "t/bob");
        assertEquals(5, one.got.size());

        one.stalled = true;
        two.stalled = true;
        owed.addAll(bench.publish(20, "t/ann", "t/bob", "t/never"));
        owed.addAll(bench.publish(20, "t/ann", "t/bob", "t/never"));
        assertEquals(50, bob.got.size());
        one.stalled = false;
        two.stalled = false;
        bench.run(2_000);
        assertEquals(owed, sorted(one, two));
    }

    @ParameterizedTest
    @CsvSource({"false,true", "true,true", "true,false"})
    void messagesFollowAMovedPermission(boolean clustered, boolean clean) throws IOException {
        AccessBench bench = new AccessBench(directory, clustered, Map.of());
        bench.allow("ann", "t/#");
        Reader bob = bench.subscribe("bob", clean, GROUP);
        Reader ann = bench.subscribe("ann", clean, GROUP);
        List<Integer> before = bench.publish(5, "t/x");
        bench.allow("ann");
        List<Integer> between = clean ? List.of() : bench.publish(5, "t/x");
        bench.allow("bob", "t/x");
        List<Integer> after = bench.publish(20, "t/x");
        bench.run(3_000);

        assertEquals(before, ann.got);
        assertEquals(Stream.concat(between.stream(), after.stream()).toList(), sorted(bob));
    }

    /** The long backlog delays the next sweep until after the reconnect. */
    @Test
    void aMemberThatReconnectsDropsNoMessageThatAnotherMayRead() throws IOException {
        AccessBench bench =
                new AccessBench(
                        directory,
                        false,
                        Map.of(
                                "acl.withholdTimeout",
                                "3s",
                                "mqtt.queue.maxMessages",
                                10_000,
                                "mqtt.sessions.offlineInMemory",
                                10));
        bench.allow("ann", "t/#");
        Reader ann = bench.subscribe("ann", false, GROUP).disconnect();
        List<Integer> owed = bench.publish(5_000, "t/bob");
        bench.allow("ann");
        bench.run(1_500);
        Reader bob = bench.subscribe("bob", false, GROUP);
        ann.connect();
        bench.run(30_000);
        assertEquals(List.of(), ann.got);
        assertEquals(owed.size(), bob.got.size());
        assertEquals(owed, sorted(bob));
    }

    /** The member may already have the message, so no other one may get it. */
    @Test
    void aForfeitedMessageThatWasSentAtQos2IsDropped() throws IOException {
        AccessBench bench = new AccessBench(directory, false, Map.of("acl.withholdTimeout", "3s"));
        bench.allow("ann", "t/#");
        Reader ann = bench.subscribe("ann", false, GROUP).subscribe(GROUP, QoS.EXACTLY_ONCE);
        List<Integer> sent = bench.publish(QoS.EXACTLY_ONCE, 1, "t/bob");
        ann.disconnect();
        bench.allow("ann");
        Reader bob = bench.subscribe("bob", false, GROUP);
        bench.run(10_000);
        ann.connect();
        bench.run(10_000);
        assertEquals(sent, ann.got);
        assertEquals(List.of(), bob.got);
        assertEquals(1, bench.total(metrics -> metrics.queues.withheldDropped));
    }

    @Test
    void aHandoverPassesWhatNoMemberMayRead() throws IOException {
        AccessBench bench = new AccessBench(directory, false, Map.of());
        bench.allow("ann", "t/#");
        Reader ann = bench.subscribe("ann", true, GROUP);
        ann.stalled = true;
        List<Integer> hers = bench.publish(100, "t/ann");
        List<Integer> his = bench.publish(100, "t/bob");
        Reader bob = bench.subscribe("bob", false, GROUP);
        ann.disconnect();
        assertEquals(his, sorted(bob));

        Reader successor = bench.subscribe("ann-2", true, GROUP);
        bench.run(2_000);
        assertEquals(hers, sorted(successor));
    }

    /** The long topic makes the unreadable jobs exceed the dispatcher's memory. */
    @ParameterizedTest
    @ValueSource(strings = {"round-robin", "sticky-topic", "sticky-publisher"})
    void unreadableJobsHoldUpNoOthers(String strategy) throws IOException {
        AccessBench bench =
                new AccessBench(
                        directory,
                        false,
                        Map.of("workQueues.g.filter", "t/#", "workQueues.g.strategy", strategy));
        Reader ann = bench.subscribe("ann", true, GROUP);
        List<Integer> unreadable = new ArrayList<>();
        List<Integer> owed = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            unreadable.addAll(bench.publish(60, "t/" + "x".repeat(50_000)));
            owed.addAll(bench.publish(3, "t/ann"));
        }
        assertEquals(owed, ann.got);

        bench.allow("ann", "t/#");
        bench.run(5_000);
        owed.addAll(unreadable);
        assertEquals(owed, ann.got);
    }

    @Test
    void jobsOfAFormerFilterAreAuthorized() throws IOException {
        AccessBench bench =
                new AccessBench(directory, false, Map.of("acl.mosquittoSemantics", false));
        bench.declareWorkQueue("t/#");
        List<Integer> owed = bench.publish(3, "t/ann", "t/payroll");
        bench.declareWorkQueue("t/ann");

        assertEquals(owed, bench.subscribe("ann", true, "$share/g/t/ann").got);
    }
}
