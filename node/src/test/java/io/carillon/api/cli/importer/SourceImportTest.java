package io.carillon.api.cli.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.api.cli.importer.emqx.EmqxImport;
import io.carillon.api.cli.importer.mosquitto.MosquittoImport;
import io.carillon.config.CarillonConfig;
import io.carillon.config.auth.HashLayout;
import io.carillon.config.auth.HttpSourceConfig;
import io.carillon.config.auth.PostgresSourceConfig;
import io.carillon.config.auth.SourceConfig;
import io.carillon.config.auth.SourceKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The services and databases of other brokers become authSources. */
final class SourceImportTest {
    @TempDir Path folder;

    @Test
    void emqxKeepsItsChainsAndTheAclFileBesideItsConfiguration() throws Exception {
        Files.writeString(
                folder.resolve("acl.conf"), "{allow, all, all, [\"t/${client_attrs.tenant}\"]}.");
        Path file =
                Files.writeString(
                        folder.resolve("emqx.conf"),
                        """
    authentication = [
      {mechanism = password_based, backend = postgresql, server = "db.invalid:5432", database = iot, username = a, password = b,
       query = "SELECT h FROM u WHERE n = ${username}", password_hash_algorithm {name = sha, salt_position = disable}},
      {mechanism = password_based, backend = mongodb}]
    authorization.sources = [
      {type = file, path = "etc/acl.conf"},
      {type = http, method = get, url = "http://a_b.invalid/acl", body {t = "a&${topic}"}, headers {connection = keep-alive}}]
    """);
        Imported imported = Imported.write(EmqxImport.read(file, Set.of()), folder.resolve("out"));
        CarillonConfig config = imported.config();
        List<SourceConfig> sources = config.auth().sources();
        assertEquals(Optional.of(List.of("file", "http-acl")), config.find(SourceKeys.ACL_ORDER));
        assertEquals(
                "http://a_b.invalid/acl?t=a%26${topic}",
                ((HttpSourceConfig) sources.getFirst().backend())
                        .acl()
                        .orElseThrow()
                        .url()
                        .source());
        assertEquals(
                new HashLayout(
                        HashLayout.Algorithm.SHA1, HashLayout.SaltPosition.NONE, 4_096, true),
                ((PostgresSourceConfig) sources.getLast().backend()).hash());
        assertEquals(List.of("password_based:mongodb"), imported.losses("authenticator"));
        assertTrue(imported.rules().describe(1).getFirst().contains("t/${attr.tenant}"));
    }

    @Test
    void goAuthKeepsItsRequests() throws Exception {
        Files.writeString(
                folder.resolve("mosquitto.conf"),
                """
    listener 1883
    auth_plugin /mosquitto/go-auth.so
    auth_opt_backends http, redis
    auth_opt_http_host accounts.invalid
    auth_opt_http_getuser_uri /user
    auth_opt_http_aclcheck_uri /acl
    auth_opt_http_response_mode text
    """);
        Imported imported =
                Imported.write(
                        MosquittoImport.read(folder, List.of(), Set.of(), ""),
                        folder.resolve("out"));
        HttpSourceConfig http =
                (HttpSourceConfig) imported.config().auth().sources().getFirst().backend();
        assertEquals(HttpSourceConfig.Dialect.GO_AUTH_TEXT, http.response());
        assertTrue(
                http.acl()
                        .orElseThrow()
                        .body()
                        .orElseThrow()
                        .source()
                        .endsWith("\"topic\":\"${topic}\",\"acc\":${acc}}"));
        assertEquals(List.of("redis"), imported.losses("auth source"));
    }
}
