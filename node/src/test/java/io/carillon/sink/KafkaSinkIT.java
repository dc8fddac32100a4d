package io.carillon.sink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Kafka gets. */
@Tag("programs")
final class KafkaSinkIT {
    @TempDir static Path kafkaFolder;
    @AutoClose private static KafkaServer kafka;

    @TempDir Path folder;
    @AutoClose private SinkNode node;

    @BeforeAll
    static void startServer() throws Exception {
        kafka = new KafkaServer(kafkaFolder);
    }

    private void start(String yaml, String... more) throws Exception {
        List<String> settings =
                new ArrayList<>(
                        List.of(
                                "sinks.stream.kafka.servers=" + kafka.address(),
                                "sinks.stream.deadLetters=" + SinkNode.DEAD,
                                "sinks.stream.maxRetryDelay=1s",
                                "mqtt.maxPacketSize=16MiB",
                                "mqtt.outbound.maxBytes=16MiB"));
        Stream.of(more).map("sinks.stream."::concat).forEach(settings::add);
        node = new SinkNode(folder, yaml, settings.toArray(String[]::new));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }

    @Test
    void theExampleOfTheManualWorks() throws Exception {
        start(SinkNode.example("kafka:"));
        node.publish("plant/hall \"1\"/press", new byte[] {0, -1});

        ConsumerRecord<byte[], byte[]> record = kafka.read("plant.hall__1_", 1).getFirst();
        assertEquals("plant/hall \"1\"/press", text(record.key()));
        assertArrayEquals(new byte[] {0, -1}, record.value());
        assertEquals("device", text(record.headers().lastHeader("client").value()));
    }

    @Test
    void whatKafkaNeverTakesIsADeadLetterAndTheRestIsThereOnce() throws Exception {
        start(
                "",
                "topics=#",
                "kafka.topic=${topic[0]}",
                "kafka.key=one",
                "kafka.properties=max.request.size=3000000");
        node.ctl().expect("paused", "sink", "pause", "stream");
        node.publish("odd", "1");
        node.publish("odd", new byte[2_000_000]);
        node.publish("odd", "2");
        node.publish("odd", new byte[10_000_000]);
        node.publish("carillon-positions", "forged");
        node.publish("x".repeat(300), "name");
        node.publish("odd", "3");
        node.ctl().expect("goes on", "sink", "resume", "stream");

        List<String> reasons =
                node.deadLetters(4).stream()
                        .map(letter -> SinkNode.property(letter, "reason"))
                        .toList();
        assertLinesMatch(
                List.of(
                        ".*larger than the max message size the server.*",
                        ".*larger than 3000000.*",
                        ".*gives no name that the message may have.*",
                        ".*gives no name that the message may have.*"),
                reasons);
        assertEquals(
                List.of("1", "2", "3"),
                kafka.read("odd", 3).stream().map(each -> text(each.value())).toList());
    }

    @ParameterizedTest
    @CsvSource({"plain, gzip", "scram-sha-512, zstd", "oauthbearer, snappy"})
    void logsInOverTls(String sasl, String compression) throws Exception {
        try (WebService tokens = new WebService()) {
            String token = kafka.token();
            tokens.reply(
                    _ -> new WebService.Reply(200, "{\"access_token\":\"" + token + "\"}", ""));
            start(
                    "",
                    secure(
                            sasl,
                            KafkaServer.PASSWORD,
                            "kafka.compression=" + compression,
                            "kafka.tokenUrl=" + tokens.url()));

            node.awaitCtl("passing", "sink", "list");
            node.publish("a", sasl);
            assertEquals(sasl, text(kafka.read(sasl, 1).getFirst().value()));
            assertEquals(sasl.equals("oauthbearer"), !tokens.asked().isEmpty());
        }
    }

    @Test
    void aWrongPasswordIsNamed() throws Exception {
        start("", secure("plain", "wrong"));
        node.awaitCtl("failing.*Authentication failed.*check sinks.stream.user", "sink", "list");
    }

    private static String[] secure(String sasl, String password, String... more) {
        return Stream.concat(
                        Stream.of(
                                "topics=a",
                                "kafka.topic=" + sasl,
                                "kafka.servers=" + kafka.secureAddress(),
                                "kafka.sasl=" + sasl,
                                "user=" + KafkaServer.USER,
                                "password=" + password,
                                "tls.enabled=true",
                                "tls.ca=" + kafka.authority()),
                        Stream.of(more))
                .toArray(String[]::new);
    }
}
