package io.carillon.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Pins every default: whoever changes one changes it here too, and says why. */
final class DefaultsTest {
    /** As the code gets them: milliseconds and bytes, and 0 for "off". */
    private static final String PLAIN =
            """
            x
            """;

    @Test
    void ofPlainKeys() throws ConfigException {
        StringBuilder found = new StringBuilder();
        Configs.read("")
                .settings()
                .forEach((path, value) -> found.append(path + " " + value + "\n"));
        assertEquals(PLAIN, found.toString());
    }

    @Test
    void ofKeysThatComeTogether() throws ConfigException {
        CarillonConfig config = Configs.read("");
        assertEquals(
                Map.of(
                        "tcp",
                        listener("tcp", ListenerType.MQTT, 1883),
                        "websocket",
                        listener("websocket", ListenerType.WS, 8083)),
                config.listeners());
        assertEquals(
                new AuthConfig(
                        AnonymousPolicy.LOOPBACK,
                        ClientIdPolicy.ANY,
                        TakeoverPolicy.SAME_USER,
                        10,
                        new CertificateConfig(CertificateName.CN, CertificateName.NONE),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()),
                config.auth());
        assertEquals(
                new MqttSnConfig(
                        1,
                        1_200,
                        10_000,
                        4,
                        256,
                        16_384,
                        0,
                        Map.of(),
                        Map.of(),
                        Optional.empty(),
                        Optional.empty(),
                        900_000),
                config.mqttSn());
        assertEquals(
                new AddressConfig(
                        loopback(5701), Optional.empty(), loopback(7701), Optional.empty()),
                config.addresses());
        assertEquals(new DiscoveryConfig.Seeds(List.of()), config.discovery());
        assertEquals(Optional.empty(), config.clusterTls());
        assertEquals(Map.of(), config.bridges());
        assertEquals(
                new AdminConfig(true, loopback(9883), Optional.empty(), Optional.empty()),
                config.admin());
        assertEquals(new LogConfig(LogConfig.Format.TEXT, LogConfig.Level.INFO), config.log());
        assertEquals(MemoryBudget.PLENTY, config.memory());
    }

    private static ListenerConfig listener(String name, ListenerType type, int port) {
        return new ListenerConfig(
                name, type, loopback(port), "/mqtt", Optional.empty(), Optional.empty());
    }

    private static BindAddress loopback(int port) {
        return new BindAddress("127.0.0.1", port);
    }

    @Test
    void openTcpFirst() throws ConfigException {
        assertEquals(
                List.of("tcp", "websocket"), List.copyOf(Configs.read("").listeners().keySet()));
    }

    @Test
    void giveNoWarning() throws ConfigException {
        assertEquals(List.of(), Configs.read("").warnings());
    }

    /** A default is written in the form in which it is printed, and is valid. */
    @Test
    void areCanonical() throws InvalidValue {
        for (Section section : CarillonConfig.KEYS.sections()) {
            for (Key<?> key : section.keys()) {
                assertEquals(key.example(), key.type().canonical(key.example()), key.path());
            }
        }
    }

    @Test
    void hostNameThatIsNoNodeNameGivesCarillon() throws ConfigException {
        ConfigReader reader = new ConfigReader(Map.of(), "-odd host-");
        assertEquals("carillon", reader.read("", "", List.of()).config().get(NodeKeys.NAME));
    }
}
