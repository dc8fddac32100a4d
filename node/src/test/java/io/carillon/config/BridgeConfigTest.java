package io.carillon.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.config.bridge.BridgeConfig;
import io.carillon.config.bridge.BridgeTopic;
import io.carillon.config.bridge.BridgeTopic.Direction;
import io.carillon.config.node.MqttKeys;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BridgeConfigTest {
    private static final String GOOD =
            """
            bridges:
              plant:
                remotes: [one.example.org:1883, "[::1]:1884"]
                topics:
                  - sensors/#
                  - 'a/# both 2 "" far/'
                  - '"" in 1 here there'
            """;

    @Test
    void topicsAreWrittenAsInMosquitto() throws ConfigException {
        BridgeConfig plant = Configs.read(GOOD).bridges().get("plant");
        assertEquals(
                List.of(
                        new BridgeTopic("sensors/#", Direction.OUT, 1, "", ""),
                        new BridgeTopic("a/#", Direction.BOTH, 2, "", "far/"),
                        new BridgeTopic("", Direction.IN, 1, "here", "there")),
                plant.topics());
        assertEquals(2, plant.remote().addresses().size());
        assertEquals("$SYS/broker/connection/plant/state", plant.stateTopic());
    }

    /** All nodes of a cluster use the same remote client ID, since each may run the bridge. */
    @Test
    void theClientIdIsOfTheNodeOrTheCluster() throws ConfigException {
        assertEquals("host-1-plant", Configs.read(GOOD).bridges().get("plant").remote().clientId());
        CarillonConfig clustered =
                Configs.read(
                        GOOD, "cluster.enabled=true", "cluster.name=north", "node.name=north-1");
        assertEquals("north-plant", clustered.bridges().get("plant").remote().clientId());
    }

    /** The printed configuration yields the same settings. */
    @Test
    void aLinkTimeoutThatIsSetToItsDefaultCountsAsConfigured() throws ConfigException {
        assertTrue(Configs.read("mqtt: {connectTimeout: 10s}").isGiven(MqttKeys.CONNECT_TIMEOUT));
        assertFalse(
                Configs.read(Configs.effective(GOOD, Map.of()).toYaml())
                        .isGiven(MqttKeys.CONNECT_TIMEOUT));
    }

    @Test
    void printsAsItReads() throws ConfigException {
        String printed = Configs.effective(GOOD, Map.of()).toYaml();
        assertEquals(Configs.read(GOOD), Configs.read(printed));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "bridges.plant.topics=a/# up          | 'up' where out, in or both is expected",
                "bridges.plant.topics=a/# in 3        | '3' where QoS 0, 1 or 2 is expected",
                "bridges.plant.topics=a/# in 1 b/     | is not PATTERN",
                "bridges.plant.topics=a/#/b           | must be the last level",
                "bridges.plant.topics=a in 1 +/ c/    | has a wildcard in the prefix",
                "bridges.plant.topics=\"a b/#\" out    | write 'a' without double quotes",
                "bridges.plant.topics=$share/g/a      | do not support shared subscriptions",
                "bridges.plant.remotes=broker         | is not HOST:PORT",
                "bridges.plant.protocol=4             | is not 5 or 3.1.1",
                "bridges.plant.passwordFile=/no/file  | no readable file at /no/file",
                "bridges.plant.tls.ca=/x              | needs bridges.plant.tls.enabled: true",
                "bridges.plant.stateTopic=a/#         | cannot contain '+', '#'",
                "bridges.other.remotes=a:1            | bridge other needs bridges.other.topics",
                "bridges.plant.topic=a                | did you mean bridges.plant.topics?"
            })
    void problemsSayWhatWouldBeRight(String set, String message) {
        List<String> problems = Configs.problems(GOOD, set);
        assertEquals(1, problems.size(), problems.toString());
        assertTrue(problems.getFirst().contains(message), problems.toString());
    }
}
