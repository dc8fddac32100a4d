package io.carillon.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.config.ConfigReader;
import io.carillon.config.EffectiveConfig;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.QoS;
import io.carillon.net.listen.BoundListener;
import io.carillon.node.deployment.StartException;
import io.carillon.storage.StorageException;
import io.carillon.testing.Carillonctl;
import io.carillon.testing.ClientEvent;
import io.carillon.testing.RawClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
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
    private int shards = 16;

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
        ctl.expect(3, "available backups: list, monday", restore("tuesday"));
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

    @Test
    void aClusterBackupRestoresIntoOtherShardsOnceAndOnlyIntoAnEmptyDirectory() throws Exception {
        Path file = data.resolve("all.zip");
        String largerThanAChunk = "x".repeat(700_000);
        try (Broker broker = start()) {
            retain(broker, largerThanAChunk);
            ctl(broker).expect("", "user", "add", "meter", "--generate");
            ctl(broker).expect("^Backed up 16 shards", "cluster", "backup", file.toString());
            ctl(broker).expect(1, "already exists", "cluster", "backup", file.toString());
            ctl(broker).expect(2, "carillon --restore", restore(file.toString()));
        }
        assertEquals(
                "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertRestoreFails(file, "already has data");
        Path truncated =
                Files.write(data.resolve("cut.zip"), Arrays.copyOf(Files.readAllBytes(file), 900));

        data = data.resolve("new");
        shards = 5;
        assertRestoreFails(truncated, "truncated");
        Files.createDirectories(data.resolve("restoring/db")); // as a killed restore leaves it
        String refusal = assertThrows(StorageException.class, this::start).getMessage();
        assertTrue(refusal.contains("has not finished"), refusal);
        assertTrue(restoreCluster(file).contains("0 sessions and 1 retained"));
        assertEquals(largerThanAChunk, retained());
        try (Broker broker = start()) {
            ctl(broker).expect(1, "user password meter", "user", "add", "meter", "--generate");
        }
        assertTrue(restoreCluster(file).contains("already restored"));
    }

    private String restoreCluster(Path file) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertEquals(
                0,
                new BackupRestore(config().config(), file, new PrintStream(out, true, UTF_8))
                        .run());
        return out.toString(UTF_8);
    }

    private void assertRestoreFails(Path file, String cause) {
        String message =
                assertThrows(StartException.class, () -> restoreCluster(file)).getMessage();
        assertTrue(message.contains(cause), message);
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
        return Broker.start(config());
    }

    private EffectiveConfig config() throws Exception {
        List<String> sets =
                List.of(
                        "node.name=alone",
                        "auth.allowAnonymous=true",
                        "cluster.shards=" + shards,
                        "node.dataDir=" + data,
                        "listeners.tcp.bind=127.0.0.1:0",
                        "http.enabled=false",
                        "admin.bind=127.0.0.1:0");
        return new ConfigReader(Map.of(), "test").read(Optional.empty(), sets);
    }
}
