package io.carillon.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.config.ConfigReader;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.net.listen.BoundListener;
import io.carillon.testing.BrokerProcess;
import io.carillon.testing.Carillonctl;
import io.carillon.testing.ClientEvent;
import io.carillon.testing.RawClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that every report of a full disk names the disk and the setting. */
@Tag("slow")
final class NearlyFullDiskTest {
    private static final String KEY = "storage.diskFreeMin";

    @TempDir Path data;

    @Test
    void isNamedWhereverItIsFelt() throws Exception {
        List<String> sets =
                List.of(
                        "node.name=alone",
                        "node.dataDir=" + data,
                        "listeners.tcp.bind=127.0.0.1:0",
                        "http.bind=127.0.0.1:0",
                        "admin.bind=127.0.0.1:0",
                        BrokerProcess.REPORT_REJECTIONS,
                        KEY + "=1TiB");
        try (Broker broker =
                        Broker.start(
                                new ConfigReader(Map.of(), "test").read(Optional.empty(), sets));
                HttpClient http = HttpClient.newHttpClient();
                RawClient sleeper = RawClient.durable("sleeper", MqttVersion.V5);
                RawClient publisher = RawClient.durable("publisher", MqttVersion.V5)) {
            sleeper.connect(broker.address("tcp"));
            sleeper.subscribe("night", QoS.AT_LEAST_ONCE);
            sleeper.disconnect();
            await().until(() -> get(http, broker, "/health/ready").body().contains(KEY));

            // The node stays ready, because other nodes could not store these clients' messages
            // either.
            HttpResponse<String> ready = get(http, broker, "/health/ready");
            assertEquals(200, ready.statusCode());
            assertTrue(ready.body().startsWith("{\"status\":\"ready\",\"warnings\":[\"messages"));
            assertTrue(ready.body().contains(data.toString()), ready.body());
            String metrics = get(http, broker, "/metrics").body();
            assertTrue(metrics.contains("carillon_disk_full{node=\"alone\"} 1.0"), metrics);

            publisher.connect(broker.address("tcp"));
            for (QoS qos : List.of(QoS.AT_LEAST_ONCE, QoS.EXACTLY_ONCE)) {
                publisher.publish("night", "x".getBytes(UTF_8), qos, false);
                ClientEvent answer = publisher.poll(Duration.ofSeconds(20)).orElseThrow();
                assertEquals(ReasonCode.QUOTA_EXCEEDED, ((ClientEvent.Completed) answer).reason());
            }

            Carillonctl ctl =
                    new Carillonctl(
                            BoundListener.hostAndPort(broker.adminAddress().orElseThrow()), data);
            ctl.expect("WARNINGS(.*\\n)+.*messages can't be stored: the disk of", "node", "list");
            ctl.expect(
                    7,
                    "nothing can be stored for sleeper now: the disk of this node .*" + KEY,
                    "explain",
                    "--client",
                    "sleeper",
                    "--topic",
                    "night");
            ctl.expect(
                    1, "could not be stored everywhere .the disk.*" + KEY, "publish", "night", "x");
        }
    }

    private static HttpResponse<String> get(HttpClient http, Broker broker, String path)
            throws Exception {
        String address = BoundListener.hostAndPort(broker.httpAddress().orElseThrow());
        return http.send(
                HttpRequest.newBuilder(URI.create("http://" + address + path)).build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
