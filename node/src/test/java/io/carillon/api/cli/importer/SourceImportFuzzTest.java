package io.carillon.api.cli.importer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.gson.JsonPrimitive;
import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.importer.emqx.EmqxImport;
import io.carillon.api.cli.importer.mosquitto.MosquittoImport;
import io.carillon.api.v1.ImportResult.Outcome;
import io.carillon.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Any path or query of another broker's auth source is imported, or rejected with a cause. So is
 * any mount point or ALPN protocol of Mosquitto, and a node can read the result.
 */
final class SourceImportFuzzTest {
    @TempDir static Path folder;

    static Stream<byte[]> inputs() {
        return Stream.of(
                        "/acl?u=${username}&t=%t",
                        "SELECT h FROM u WHERE n = $1 AND a = $2",
                        "${",
                        "site/a/",
                        "x-amzn-mqtt-ca")
                .map(each -> each.getBytes(UTF_8));
    }

    @MethodSource("inputs")
    @FuzzTest
    void anyValue(byte[] data) throws IOException, ConfigException {
        String value = new String(data, UTF_8).replaceAll("\\R", " ");
        Path emqx =
                Files.writeString(
                        folder.resolve("emqx.conf"),
"""
authorization.sources = [
  {type = http, method = get, url = "http://a.invalid/"%1$s, body {t = %1$s}, request_timeout = %1$s},
  {type = postgresql, server = "db.invalid", database = d, username = u, query = %1$s}]
"""
                                .formatted(new JsonPrimitive(value)));
        Files.writeString(
                folder.resolve("mosquitto.conf"),
"""
listener 1883
auth_plugin go-auth.so
auth_opt_backends http, postgres
auth_opt_http_host a.invalid
auth_opt_http_getuser_uri /%1$s
auth_opt_pg_host db.invalid
auth_opt_pg_userquery %1$s
auth_opt_pg_aclquery %1$s
"""
                        .formatted(value));
        try {
            assertNotNull(EmqxImport.read(emqx, List.of(), Set.of()));
            Path variables =
                    Files.writeString(
                            folder.resolve("emqx.env"),
                            "EMQX_AUTHORIZATION__SOURCES__1__BODY__T=" + value);
            Path compose =
                    Files.writeString(
                            folder.resolve("compose.yaml"),
                            "services:\n  emqx:\n    environment:\n      EMQX_AUTHENTICATION: "
                                    + value);
            assertNotNull(EmqxImport.read(emqx, List.of(variables, compose), Set.of()));
        } catch (Problem e) {
            assertFalse(e.getMessage().isBlank());
        }
        try {
            assertNotNull(MosquittoImport.read(folder, List.of(), Set.of(), ""));
        } catch (Problem e) {
            assertFalse(e.getMessage().isBlank());
        }
        mountPointAndAlpn(value);
    }

    private static void mountPointAndAlpn(String value) throws IOException, ConfigException {
        Imported mounted = mosquitto("mount_point " + value);
        if (mounted != null && !value.isBlank()) {
            assertEquals(1, mounted.topicPrefixes().size());
        }
        Imported bridged =
                mosquitto(
                        """
                        connection b
                        address a.invalid:8883
                        topic a out
                        bridge_tls_use_os_certs true
                        bridge_alpn\s"""
                                + value);
        if (bridged != null) {
            assertEquals(Set.of("b"), bridged.config().bridges().keySet());
        }
    }

    /** Null if the import is refused. */
    private static @Nullable Imported mosquitto(String options) throws IOException {
        Files.writeString(
                folder.resolve("mosquitto.conf"),
                "allow_anonymous true\nlistener 1883\n" + options);
        Files.deleteIfExists(folder.resolve("out/carillon.yaml"));
        try {
            Imported imported =
                    Imported.write(
                            MosquittoImport.read(folder, List.of(), Set.of(), ""),
                            folder.resolve("out"));
            return imported.names(Outcome.REFUSED, "setting").isEmpty() ? imported : null;
        } catch (Problem e) {
            assertFalse(e.getMessage().isBlank());
            return null;
        }
    }
}
