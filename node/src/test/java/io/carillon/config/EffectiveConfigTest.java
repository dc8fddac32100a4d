package io.carillon.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.config.listener.TlsConfig;
import io.carillon.config.node.MqttKeys;
import io.carillon.config.node.NodeKeys;
import io.carillon.config.schema.Key;
import io.carillon.config.schema.Problems;
import io.carillon.config.schema.Setting;
import io.carillon.config.source.YamlSource;
import io.carillon.integration.definition.ConnectorKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The printed configuration. */
final class EffectiveConfigTest {
    private static final String SINK =
            "sinks: {a: {topics: a, http: {url: 'https://example.org'}}}";

    private static final String NAMED_SECTIONS =
            """
            auth: {jwt: {issuer: 'https://login.example.org', audience: mqtt}}
            issuers: {a: {issuer: 'https://partner.example.org', audience: mqtt}}
            bridges: {a: {remotes: 'remote.example.org:1883', topics: 'a/# out 1'}}
            streams: {a: {filter: a/#}}
            workQueues: {a: {filter: a/#}}
            """;

    @Test
    void readBackGivesTheSame() throws ConfigException {
        EffectiveConfig config =
                Configs.effective(
                        "listeners: {web: {type: ws, bind: '[::]:0', path: /a}}",
                        Map.of("CARILLON_STORAGE_FSYNC", "100ms"),
                        "sys.interval=0",
                        "node.dataDir=/with \"quotes\", # and: ünïcode",
                        "mqtt.sessionExpiryMax=never",
                        "mqtt.maxPacketSize=1048577",
                        "node.name=null");
        assertEquals(config.config(), Configs.read(config.toYaml()));
        assertEquals("null", config.config().get(NodeKeys.NAME));
        assertEquals(MqttKeys.NEVER * 1_000, config.config().get(MqttKeys.SESSION_EXPIRY_MAX));
    }

    @Test
    void ofTheDefaultsGivesThemBack() throws ConfigException {
        String yaml = Configs.effective("", Map.of()).toYaml();
        assertEquals(Configs.read(""), Configs.read(yaml));
    }

    @Test
    void printsEveryDefaultAndReadsBackTheSame() throws ConfigException {
        EffectiveConfig original = Configs.effective(NAMED_SECTIONS, Map.of());
        String yaml = original.toYaml();

        assertEquals(original.config(), Configs.read(yaml));
        List<String> printed =
                YamlSource.read("printed", yaml, new Problems()).stream()
                        .map(Setting::path)
                        .toList();
        for (Key<?> key : keysWithDefaults()) {
            assertTrue(key.standard() == null || printed.contains(key.path("a")), key.path());
        }
    }

    @Test
    void writingOutADefaultChangesNothing() throws ConfigException {
        ConfigReader small =
                new ConfigReader(
                        Map.of("POD_ZONE", "east"),
                        "host",
                        MemoryBudget.of(384L << 20, 122L << 20));
        CarillonConfig expected = small.read("test", NAMED_SECTIONS, List.of()).config();

        for (Key<?> key : keysWithDefaults()) {
            String setting = key.path("a") + "=" + key.writtenDefault();
            assertEquals(
                    expected,
                    small.read("test", NAMED_SECTIONS, List.of(setting)).config(),
                    setting);
        }
    }

    private static List<Key<?>> keysWithDefaults() {
        return CarillonConfig.KEYS.all().stream()
                .filter(key -> key.writtenDefault() != null)
                .filter(key -> !key.isNamed() || NAMED_SECTIONS.contains(key.section() + ": {a:"))
                .toList();
    }

    @Test
    void autoOverridesANumberFromTheFile() throws ConfigException {
        String file = "mqtt: {maxInflight: 64}";

        assertTrue(Configs.read(file).isGiven(MqttKeys.MAX_INFLIGHT));
        assertEquals(Configs.read(""), Configs.read(file, "mqtt.maxInflight=auto"));
        assertEquals(1, Configs.problems("mqtt: {maxQos: auto}").size());
    }

    @Test
    void aStoredDefinitionOmitsAutoOnlyWhereItIsTheDefault() {
        assertEquals(
                Map.of("clientId", "auto", "maxRetryDelay", "1m"),
                ConnectorKind.BRIDGE.withoutAuto(
                        Map.of("clientId", "auto", "maxRetryDelay", "1m", "maxInflight", "auto")));
    }

    @Test
    void namesTheOriginOfWhatIsNotADefault() throws ConfigException {
        String yaml = Configs.effective("", Map.of("CARILLON_NODE_NAME", "a")).toYaml();
        assertTrue(yaml.startsWith("node:\n  name: a # environment CARILLON_NODE_NAME\n"), yaml);
        assertTrue(yaml.contains("\n  dataDir: ./data\n"), yaml);
    }

    /** Other programs read the printed YAML too. */
    @ParameterizedTest
    @ValueSource(strings = {"0123", "off", "1e3", "16"})
    void textStaysText(String name) throws ConfigException {
        String yaml = Configs.effective("", Map.of(), "node.name=" + name).toYaml();
        assertTrue(yaml.startsWith("node:\n  name: '" + name + "' #"), yaml);
        assertTrue(yaml.contains("\n  replicas: 3\n"), yaml);
        assertEquals(name, Configs.read(yaml).get(NodeKeys.NAME));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sinks.a.password=s3cret",
                "sinks.a.http.url=https://example.org/s3cret",
                "sinks.a.http.headers=X-Key=s3cret",
                "sinks.a.http.body={\"token\": \"s3cret\"}"
            })
    void aMaskIsNotReadBackAsTheSecret(String set) throws ConfigException {
        String printed = Configs.effective(SINK, Map.of(), set).toYaml();

        List<String> problems = Configs.problems(printed);

        assertEquals(1, problems.size(), problems.toString());
        assertTrue(problems.getFirst().contains("**** in place of a secret"), problems.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"sinks.a.password=a****b", "sinks.a.http.body=**** alarm ****"})
    void otherAsterisksAreOrdinaryText(String set) {
        assertEquals(List.of(), Configs.problems(SINK, set));
    }

    @Test
    void masksSecrets(@TempDir Path dir) throws Exception {
        Path file = Files.createFile(dir.resolve("file.pem"));
        EffectiveConfig config =
                Configs.effective(
                        "",
                        Map.of("CARILLON_LISTENERS_TLS_TLS_PRIVATEKEYPASSWORD", "hunter2"),
                        "listeners.tls.type=mqtts",
                        "listeners.tls.bind=127.0.0.1:0",
                        "listeners.tls.tls.certificate=" + file,
                        "listeners.tls.tls.privateKey=" + file);
        TlsConfig tls = config.config().listeners().get("tls").tls().orElseThrow();
        assertEquals("hunter2", tls.privateKeyPassword().orElseThrow());
        assertFalse(config.config().toString().contains("hunter2"));
        assertFalse(config.toYaml().contains("hunter2"));
        assertTrue(config.toYaml().contains("privateKeyPassword: '****'"), config.toYaml());
    }
}
