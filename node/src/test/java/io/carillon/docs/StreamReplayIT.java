package io.carillon.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.testing.Carillonctl;
import io.carillon.testing.Commands;
import io.carillon.testing.InstalledProgram;
import io.carillon.testing.RawClient;
import io.carillon.testing.WithOwnNodes;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's examples of replaying a stream, and restores a reader into other shards. */
@Tag("programs")
@WithOwnNodes
@Timeout(300)
final class StreamReplayIT {
    private static final String PAGE = "stream-replay.md";
    private static final String FILTER = "$stream/telemetry/dev/+/data";

    @TempDir Path directory;
    private ClusterNode node;

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void examplesPermissionsAndRestore() throws IOException {
        node =
                new ClusterNode(
                        "only",
                        Loopback.hosts(1).getFirst(),
                        directory.resolve("data"),
                        List.of("auth.allowAnonymous=true"));
        node.launch();
        node.awaitReady();
        run("Example");
        assertReplays("MQTT 5");

        ctl().expect("", "acl", "deny", "subscribe", "dev/secret/#");
        try (RawClient reader = connect()) {
            reader.connection()
                    .send(Subscribe.of(1, FILTER, SubscriptionOptions.of(QoS.AT_LEAST_ONCE)));
            assertEquals(
                    List.of(ReasonCode.NOT_AUTHORIZED),
                    reader.connection().expect(Suback.class).reasons());
            ctl().expect("changed", "access", "set", "--default", "allow");
            run("Permissions");
            reader.subscribe(FILTER, QoS.AT_LEAST_ONCE);
            reader.disconnect();
        }
        assertReplays("MQTT 3.1.1");
        ctl().expect(
                        "reads it from stream telemetry",
                        "explain",
                        "--client",
                        "reader",
                        "--topic",
                        "dev/1/data");
        ctl().expect("", "publish", "--qos=1", "dev/secret/data", "0");
        ctl().expect("", "publish", "--qos=1", "dev/3/data", "7");

        restoreIntoFourShards();
        try (RawClient reader = connect()) {
            assertEquals(
                    "dev/3/data",
                    reader.connection().expect(Publish.class).message().topic().name());
            ctl().expect(
                            "",
                            "subscription",
                            "add",
                            "--client=reader",
                            "$stream/telemetry@earliest/dev/2/#");
            assertEquals(
                    "dev/2/data",
                    reader.connection().expect(Publish.class).message().topic().name());
        }
    }

    private void restoreIntoFourShards() {
        String backup = directory.resolve("backup.zip").toString();
        ctl().expect("Backed up", "cluster", "backup", backup);
        node.kill();
        node.loseDisk();
        node.addSettings(List.of("cluster.shards=4"));
        node.command("--restore", backup);
        node.launch();
        node.awaitReady();
    }

    private RawClient connect() throws IOException {
        RawClient reader = RawClient.durable("reader", MqttVersion.V5);
        reader.connect(node.mqtt());
        return reader;
    }

    private void assertReplays(String heading) throws IOException {
        InstalledProgram.find("mosquitto_sub", "mosquitto-clients");
        String command =
                "exec %s -h %s -p %d"
                        .formatted(
                                Manual.example(PAGE, heading).strip(),
                                node.mqtt().getHostString(),
                                node.mqtt().getPort());
        assertEquals(
                Manual.example(PAGE, "Output"),
                Commands.runIn(directory, 60, List.of("sh", "-c", command)));
    }

    private void run(String heading) throws IOException {
        for (String line : Manual.example(PAGE, heading).lines().toList()) {
            ctl().expect("", line.substring("carillonctl ".length()).replace("'", "").split(" +"));
        }
    }

    private Carillonctl ctl() {
        return new Carillonctl(node.adminAddress(), directory);
    }
}
