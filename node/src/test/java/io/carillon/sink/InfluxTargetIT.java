package io.carillon.sink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.carillon.sink.api.RecordRefused;
import io.carillon.testing.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Line protocol against a real InfluxDB. */
@Tag("programs")
final class InfluxTargetIT {
    private static final long MILLIS = 1_798_761_600_123L;

    private static Server server;
    private static String address;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        address = "127.0.0.1:" + FreePorts.next();
        // Debian's build has the first key, and InfluxData's the second.
        Path config =
                Files.writeString(
                        directory.resolve("influxdb.conf"),
                        """
    reporting-enabled = false
    reporting-disabled = true
    bind-address = "127.0.0.1:%d"
    [http]
    bind-address = "%s"
    [monitor]
    store-enabled = false
    [meta]
    dir = "%3$s/meta"
    [data]
    dir = "%3$s/data"
    wal-dir = "%3$s/wal"
    """
                                .formatted(FreePorts.next(), address, directory));
        server =
                new Server(
                        List.of("influxd", "-config", config.toString()), directory.resolve("log"));
        server.awaitReady(() -> query("CREATE DATABASE iot"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonElement query(String statement) throws IOException {
        try (InputStream in =
                URI.create(
                                "http://"
                                        + address
                                        + "/query?db=iot&epoch=ms&q="
                                        + URLEncoder.encode(statement, UTF_8))
                        .toURL()
                        .openStream()) {
            return JsonParser.parseString(new String(in.readAllBytes(), UTF_8));
        }
    }

    private static JsonArray rows(String statement) throws IOException {
        return query(statement)
                .getAsJsonObject()
                .getAsJsonArray("results")
                .get(0)
                .getAsJsonObject()
                .getAsJsonArray("series")
                .get(0)
                .getAsJsonObject()
                .getAsJsonArray("values");
    }

    private static DirectTarget open(String... influx) throws Exception {
        return new DirectTarget(
                Stream.concat(
                                Stream.of(
                                        "http.format=influx",
                                        "http.url=http://" + address + "/write?db=iot"),
                                Stream.of(influx).map("http.influx."::concat))
                        .toArray(String[]::new));
    }

    @Test
    void messagesOfOneMillisecondStayDistinctAndRetriesAddNothing() throws Exception {
        try (DirectTarget target = open()) {
            target.writeQueuedAt(MILLIS, "21", "21", "+21.5\n");
            target.rewind();
            target.writeQueuedAt(MILLIS, "21");
            target.writeQueuedAt(MILLIS, "21", "+21.5\n");
        }
        assertEquals(
                "[[T,\"a\",21],[T,\"a\",21],[T,\"a\",21.5]]".replace("T", "" + MILLIS),
                rows("SELECT * FROM s").toString());
    }

    @Test
    void fieldsHaveTypes() throws Exception {
        try (DirectTarget target = open("measurement=typed", "types=n=integer, on=boolean")) {
            target.writeQueuedAt(
                    MILLIS,
                    "{\"a b\":{\"c\":1e21},\"n\":9007199254740993,\"on\":\"ON\",\"time\":\"7\",\"x\":null}");
            for (String unfit :
                    List.of(
                            "{\"n\":1.5}",
                            "{\"on\":2}",
                            "{\"f\":1e999}",
                            "{\"time\":7}",
                            "{}",
                            "")) {
                assertThrows(RecordRefused.class, () -> target.writeQueuedAt(MILLIS, unfit), unfit);
            }
        }
        assertEquals(
                JsonParser.parseString("[['a b.c',float],[n,integer],[on,boolean],[time_,string]]"),
                rows("SHOW FIELD KEYS FROM typed"));
        assertEquals("[[" + MILLIS + ",9007199254740993]]", rows("SELECT n FROM typed").toString());
    }

    @Test
    void valuesNeverBecomeSyntax() throws Exception {
        List<List<String>> points =
                List.of(
                        List.of("a b,c=d", "1\"\nm,d=other v=\"2"),
                        List.of("\"é😀", "ends\\"),
                        List.of("a\\b", "\\\",x=\"1"));
        Gson json = new Gson();
        try (DirectTarget target =
                open(
                        "measurement=m, 1",
                        "tags=d=${payload[0]}, absent=${user}",
                        "fields=v=${payload[1]}")) {
            target.writeQueuedAt(MILLIS, points.stream().map(json::toJson).toArray(String[]::new));
            for (String tag : List.of("a\nb", "a\\", "a\\,d=other")) {
                assertThrows(
                        RecordRefused.class, () -> target.write(json.toJson(List.of(tag, "1"))));
            }
        }
        assertEquals(
                json.toJsonTree(
                        points.stream()
                                .map(
                                        each ->
                                                List.<Object>of(
                                                        MILLIS,
                                                        each.get(0),
                                                        each.get(1).replace("\n", "\\n")))
                                .toList()),
                rows("SELECT * FROM \"m, 1\""));
    }
}
