package io.carillon.api.cli.importer.emqx;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.gson.JsonPrimitive;
import io.carillon.api.cli.importer.Imported;
import io.carillon.api.v1.ImportResult.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Any SQL or template is left out with a reason, or becomes keys that a node can read. */
class RuleSqlFuzzTest {
    @TempDir Path folder;

    static Stream<Arguments> statements() {
        return Stream.of(
                        "SELECT *, payload.a[1].'b' AS c.d, upper(clientid) e FROM \"a/#\", \"$events/#\" WHERE NOT (c.d >= -1.5e3 OR e IN ('x', 'y')) -- z",
                        "FOREACH payload.l AS e DO CASE WHEN e.v > 1 THEN e.v div 2 ELSE nth(1, [1, 2]) END AS v INCASE e.k =~ 'a/+' FROM t",
                        "SELECT format_date('second', 'Z', '%Y', timestamp) AS t, payload.l[1..2] AS r FROM t|{\"t\": \"${t}\", \"r\": ${r}}",
                        "SELECT * FROM t|INSERT INTO s.t (a, b) VALUES (${payload.a}::int, to_timestamp(${timestamp} / 1000)) ON CONFLICT (a) DO UPDATE SET b = excluded.b",
                        "SELECT * FROM t|m,t=${clientid} a=${payload.a}i,b=\"x\\ ${topic}\" ${payload.ts}",
                        "SELECT * FROM t|#m a=1",
                        "SELECT * FROM t|${qos}|out/${clientid}",
                        "SELECT clientid AS p.a FROM t|${p}|readings|k.${topic}",
                        "SELECT * FROM t|${payload}|https://b.invalid:8443/a b/${clientid}?t=${topic}#x",
                        "SELECT * FROM t|1|t/${client_attrs.site}/${username}/",
                        "SELECT * FROM t|1|out|a/b",
                        "SELECT * FROM t|[{qos}",
                        "SELECT * FROM t| {qos}",
                        "SELECT * FROM t|1|http://b.invalid:99999",
                        "SELECT * FROM t|1|http://[:]",
                        "SELECT * FROM t|1| ",
                        "SELECT * FROM t|1|a\0b",
                        "SELECT * FROM t|1|a\u0085/",
                        "SELECT * FROM t|1|"
                                + "\u20ac".repeat(60)
                                + "${clientid}"
                                + "\u20ac".repeat(60)
                                + "/",
                        "SELECT " + "(".repeat(5_000),
                        "SELECT 1" + " + 1".repeat(5_000) + " AS a FROM t",
                        "SELECT topic AS a" + ", a + a AS a".repeat(60) + " FROM t",
                        "SELECT topic AS a.a" + ", a AS a.b, a AS a.c".repeat(60) + " FROM t")
                .map(sql -> Arguments.of((Object) sql.getBytes(UTF_8)));
    }

    /**
     * What follows a | is the template of each action. What follows a second one is a topic, a URL
     * and a mount point, and what follows a third is a Kafka topic.
     */
    @MethodSource("statements")
    @FuzzTest
    void anyRule(byte[] data) throws Exception {
        String[] parts = new String(data, UTF_8).split("\\|", 4);
        JsonPrimitive template = new JsonPrimitive(parts.length > 1 ? parts[1] : "${.}");
        JsonPrimitive target = new JsonPrimitive(parts.length > 2 ? parts[2] : "out");
        JsonPrimitive kafkaTopic = new JsonPrimitive(parts.length > 3 ? parts[3] : "k");
        String hocon =
                """
                bridges.webhook.h { url = "http://a.invalid", body = %2$s }
                bridges.pgsql.p { server = a.invalid, database = d, username = u, sql = %2$s }
                bridges.influxdb_api_v1.i { database = d, write_syntax = %2$s }
                bridges.webhook.u { url = %3$s }
                bridges.kafka.k { bootstrap_hosts = a.invalid, kafka {
                  topic = %4$s, message { key = %2$s, value = %2$s }
                  kafka_ext_headers = [{kafka_ext_header_key = h, kafka_ext_header_value = %2$s}] } }
                rule_engine.rules.r { sql = %1$s, actions = [
                  "webhook:h", "pgsql:p", "influxdb_api_v1:i", "webhook:u", "kafka:k",
                  {function = republish, args { topic = %3$s, payload = %2$s }},
                  {function = republish, args { topic = out, qos = %2$s }},
                  {function = republish, args { topic = out, retain = %2$s, user_properties = %2$s }}] }
                """
                        .formatted(new JsonPrimitive(parts[0]), template, target, kafkaTopic);
        Files.deleteIfExists(folder.resolve("out/carillon.yaml"));
        Imported imported = ImportedRules.write(folder, hocon);
        int sinks = imported.config().sinks().size();
        assertTrue(sinks > 0 || !imported.names(Outcome.LEFT_OUT, "rule").isEmpty());
        if (parts.length > 2 && !parts[2].isEmpty()) {
            mountPoint(target);
        }
    }

    /** A separate import, because a refused mount point leaves no configuration to check. */
    private void mountPoint(JsonPrimitive mountPoint) throws Exception {
        Files.deleteIfExists(folder.resolve("out/carillon.yaml"));
        Imported imported =
                ImportedRules.write(folder, "listeners.tcp.default.mountpoint = " + mountPoint);
        if (imported.names(Outcome.REFUSED, "setting").isEmpty()) {
            assertEquals(1, imported.topicPrefixes().size());
        }
    }
}
