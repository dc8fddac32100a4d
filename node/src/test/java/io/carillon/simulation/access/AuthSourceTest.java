package io.carillon.simulation.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.Will;
import io.carillon.simulation.world.SimAuthService;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Outages and revocations of an authorization service, in a cluster. */
final class AuthSourceTest {
    private AccessBench bench;
    private SimAuthService service;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        bench = new AccessBench(directory, true, SimAuthService.SETTINGS);
        service = bench.nodes.authService();
    }

    @Test
    void anOutageDelaysMessagesInOrderAndAcknowledgesNone() {
        AccessBench.Reader reader = bench.subscribe("external-1", false, "a/#");
        AccessBench.Reader writer = bench.subscribe("external-2", true, "b");
        writer.publish(1, "a/cached");
        bench.run(1_000);
        service.health = SimAuthService.Health.DOWN;
        writer.publish(2, "a/new");
        writer.publish(3, "a/cached");
        bench.run(10_000);
        assertEquals(List.of(1), writer.acknowledged);
        service.health = SimAuthService.Health.UP;
        bench.run(3_000);
        assertEquals(List.of(1, 2, 3), reader.got);

        service.health = SimAuthService.Health.HANGING;
        writer.publish(4, "a/other");
        bench.run(60_000);
        assertFalse(writer.isOpen());
        assertEquals(List.of(1, 2, 3), writer.acknowledged);
        int requests = service.topicRequests;
        bench.publish(1, "a/delivered");
        assertEquals(List.of(1, 2, 3, 0), reader.got);
        assertEquals(requests, service.topicRequests);
    }

    @Test
    void aRevokedSubscriptionIsWithheldOnlineAndAfterAReconnect() {
        List<AccessBench.Reader> readers =
                IntStream.range(0, 4)
                        .mapToObj(i -> bench.subscribe("external-" + i, false, "a/#"))
                        .toList();
        readers.stream().skip(1).forEach(AccessBench.Reader::disconnect);
        allow(false);
        List<Integer> sent = bench.publish(3, "a/1");
        readers.stream().skip(1).forEach(AccessBench.Reader::connect);
        readers.forEach(each -> assertEquals(List.of(), each.got));
        allow(true);
        readers.forEach(each -> assertEquals(sent, each.got));
    }

    @Test
    void aTakeoverWaitsBrieflyForTheMessageThatIsBeingAuthorized() {
        AccessBench.Reader reader = bench.subscribe("external-1", true, "a/#");
        AccessBench.Reader writer = bench.subscribe("external-2", true, "b");
        service.health = SimAuthService.Health.DOWN;
        writer.publish(1, "a/1");
        bench.run(100);
        service.health = SimAuthService.Health.UP;
        writer.connect();
        bench.run(1_000);
        assertEquals(List.of(1), reader.got);

        service.health = SimAuthService.Health.DOWN;
        writer.publish(2, "a/2");
        bench.run(100);
        writer.connect().publish(3, "a/1");
        bench.run(2_000);
        assertEquals(List.of(1, 3), reader.got);
    }

    @Test
    void aDisconnectBehindAMessageThatIsBeingAuthorizedCancelsTheWill() {
        AccessBench.Reader reader = bench.subscribe("external-1", true, "a/#");
        AccessBench.Reader writer = bench.subscribe("external-2", true, "b");
        for (byte number = 1; number <= 2; number++) {
            service.health = SimAuthService.Health.UP;
            writer.will =
                    new Will(
                            Message.of(Topic.of("a/will"), new byte[] {0, 0, 0, number}),
                            QoS.AT_LEAST_ONCE,
                            false,
                            0,
                            -1);
            writer.connect();
            service.health = SimAuthService.Health.DOWN;
            writer.publish(9, "a/9");
            if (number == 1) {
                writer.sendDisconnect();
            }
            bench.run(35_000);
        }
        service.health = SimAuthService.Health.UP;
        bench.run(5_000);
        assertEquals(List.of(2), reader.got);
    }

    @Test
    void aSharedGroupSkipsARevokedMember() {
        AccessBench.Reader revoked = bench.subscribe("external-1", true, "$share/g/a/#");
        AccessBench.Reader other = bench.subscribe("external-2", true, "$share/g/a/#");
        service.allows = request -> request.get("clientid").equals("external-2");
        invalidate();
        assertEquals(bench.publish(6, "a/1"), other.got);
        assertEquals(List.of(), revoked.got);
    }

    private void allow(boolean allowed) {
        service.allows = _ -> allowed;
        invalidate();
    }

    private void invalidate() {
        IntStream.range(0, bench.nodes.size())
                .forEach(node -> bench.nodes.node(node).access().invalidateCaches(null));
        bench.run(4_000);
    }
}
