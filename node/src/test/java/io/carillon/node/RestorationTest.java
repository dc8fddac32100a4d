package io.carillon.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.config.ConfigReader;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.QoS;
import io.carillon.net.listen.BoundListener;
import io.carillon.testing.Carillonctl;
import io.carillon.testing.ClientEvent;
import io.carillon.testing.RawClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code carillonctl backup}: a node goes back to what it had, and forth again. */
final class RestorationTest {
    private static final Duration WAIT = Duration.ofSeconds(20);

    @TempDir Path data;

    @Test
    void aNodeGoesBackToABackupWhichStaysAsItIs() throws Exception {
        Carillonctl ctl;
        try (Broker broker = start()) {
            ctl = ctl(broker);
            retain(broker, "before");
            ctl.expect("^Copied .*/backups/monday", "backup", "monday");
            PrintWriter out = new PrintWriter(new StringWriter());
            Map<String, String> user = Map.of("HOME", data.toString());
            assertEquals(
                    0,
                    io.carillon.api.cli.Main.run(
                            user, out, out, "-a", ctl.address(), "backup", "--", "list"));
            ctl.expect("^monday .* alone .*/backups/monday$", "backup", "list");
            retain(broker, "after");
        }
        Path copy = data.resolve("backups/monday");
        Map<String, Long> files = files(copy);
        ctl.expect(3, "there are list, monday", restore("tuesday"));
        String said = ctl.run(restore("monday"));
        assertTrue(said.contains(data + " from " + copy + ". Start"), said);
        assertEquals("before", retained());
        assertEquals(files, files(copy));
        assertFalse(Files.exists(data.resolve("backup")), "a node has gone on from it");

        Matcher replaced = Pattern.compile("previous data is in (\\S+);").matcher(said);
        assertTrue(replaced.find(), said);
        ctl.expect("Restored", restore(replaced.group(1)));
        assertEquals("after", retained());
    }

    private String[] restore(String backup) {
        return new String[] {"backup", "restore", backup, "--data-dir", data.toString()};
    }

    private static void retain(Broker broker, String text) throws Exception {
        try (RawClient client = RawClient.ofOneConnection("publisher", MqttVersion.V5)) {
            client.connect(broker.address("tcp"));
            client.publish("state", text.getBytes(UTF_8), QoS.AT_LEAST_ONCE, true);
            client.poll(WAIT).orElseThrow();
        }
    }

    private String retained() throws Exception {
        try (Broker broker = start();
                RawClient client = RawClient.ofOneConnection("reader", MqttVersion.V5)) {
            client.connect(broker.address("tcp"));
            client.subscribe("state", QoS.AT_MOST_ONCE);
            return client.poll(WAIT).orElseThrow() instanceof ClientEvent.Delivered delivered
                    ? new String(delivered.publish().message().payload(), UTF_8)
                    : "no message";
        }
    }

    /** With their sizes. */
    private static Map<String, Long> files(Path folder) throws IOException {
        Map<String, Long> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path each : all.filter(Files::isRegularFile).toList()) {
                files.put(folder.relativize(each).toString(), Files.size(each));
            }
        }
        return files;
    }

    private Carillonctl ctl(Broker broker) {
        return new Carillonctl(
                BoundListener.hostAndPort(broker.adminAddress().orElseThrow()), data);
    }

    private Broker start() throws Exception {
        List<String> sets =
                List.of(
                        "node.name=alone",
                        "node.dataDir=" + data,
                        "listeners.tcp.bind=127.0.0.1:0",
                        "http.enabled=false",
                        "admin.bind=127.0.0.1:0");
        return Broker.start(new ConfigReader(Map.of(), "test").read(Optional.empty(), sets));
    }
}
