package io.carillon.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.testing.BrokerProcess;
import io.carillon.testing.Carillonctl;
import io.carillon.testing.RawClient;
import io.carillon.testing.Release;
import io.carillon.testing.WithOwnNodes;
import io.carillon.testing.cluster.Cluster;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A work queue whose shard is led by a release without work queues loses nothing. */
@WithOwnNodes
@Tag("soak")
final class MixedWorkQueueIT {
    /** Enough that each node leads some. */
    private static final List<String> QUEUES =
            IntStream.range(0, 12).mapToObj(i -> "q" + i).toList();

    @TempDir Path directory;

    @Test
    void anOlderLeaderKeepsQueuingAndRejectsWorkers() throws IOException {
        List<String> declared =
                Stream.concat(
                                Stream.of("node.initialFeatureLevel=1"),
                                QUEUES.stream().map(name -> "workQueues." + name + ".filter=jobs"))
                        .toList();
        try (Cluster cluster =
                new Cluster(directory, Loopback.hosts(3), List.of("auth.allowAnonymous=true"))) {
            cluster.nodes().forEach(each -> each.configure(declared));
            cluster.start().awaitCalm();
            ClusterNode upgraded = cluster.node(0);
            Carillonctl ctl = new Carillonctl(upgraded.adminAddress(), directory);
            ctl.expect("", "publish", "--qos=1", "jobs", "1");

            restart(cluster, Release.SECOND.distribution().resolve("bin/carillon"), List.of());
            ctl.expect("", "publish", "--qos=1", "jobs", "2");
            String orphan =
                    ctl.run("work-queue", "list")
                            .lines()
                            .filter(line -> line.contains("unavailable"))
                            .findFirst()
                            .orElseThrow()
                            .split(" ", 2)[0];
            try (RawClient worker = worker(upgraded, orphan)) {
                String cause =
                        String.valueOf(worker.connection().expect(Disconnect.class).reasonString());
                assertTrue(cause.contains("upgrade all nodes"), cause);
            }

            restart(cluster, BrokerProcess.LAUNCHER, declared);
            try (RawClient worker = worker(upgraded, orphan)) {
                for (String expected : List.of("1", "2")) {
                    Publish job = worker.connection().expect(Publish.class);
                    assertEquals(expected, new String(job.message().payload(), UTF_8));
                    assertEquals(0, job.message().properties().encoded().length);
                }
            }
        }
    }

    private static void restart(Cluster cluster, Path program, List<String> settings) {
        ClusterNode node = cluster.node(2);
        node.terminate();
        node.exchangeProgram(program);
        node.configure(settings);
        cluster.start().awaitCalm();
    }

    private static RawClient worker(ClusterNode node, String queue) throws IOException {
        RawClient worker = RawClient.ofOneConnection("worker", MqttVersion.V5);
        worker.connect(node.mqtt());
        worker.subscribe("$share/" + queue + "/jobs", QoS.AT_LEAST_ONCE);
        return worker;
    }
}
