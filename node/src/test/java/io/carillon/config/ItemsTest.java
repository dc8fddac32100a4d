package io.carillon.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.config.auth.JwtKeys;
import io.carillon.config.bridge.BridgeTopic;
import io.carillon.config.schema.InvalidValue;
import io.carillon.config.schema.Items;
import io.carillon.config.schema.Problems;
import io.carillon.config.source.YamlSource;
import io.carillon.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Tests that an item in YAML is one value. */
final class ItemsTest {
    private static final String BRIDGE =
            """
            bridges:
              hq:
                remotes: ["127.0.0.1:1"]
                topics:
            """;

    private static List<String> topics(CarillonConfig config) {
        return config.bridges().get("hq").topics().stream().map(BridgeTopic::toString).toList();
    }

    @Test
    void aTopicWithACommaIsOne() throws ConfigException {
        EffectiveConfig read =
                Configs.effective(
                        BRIDGE + "      - 'geo/52.5,13.4/# out 1'\n      - a/b\n", Map.of());
        List<String> topics = List.of("geo/52.5,13.4/# out 1", "a/b out 1");
        assertEquals(topics, topics(read.config()));
        String printed = read.toYaml();
        assertTrue(printed.contains("topics: ['geo/52.5,13.4/# out 1', a/b out 1]"), printed);
        assertEquals(topics, topics(Configs.read(printed)));
    }

    @Test
    void elsewhereItsCommaHasABackslash() throws ConfigException {
        String topics = "bridges.hq.topics=geo/52.5\\,13.4/# out 1, a/b";
        assertEquals(
                List.of("geo/52.5,13.4/# out 1", "a/b out 1"),
                topics(Configs.read("", "bridges.hq.remotes=127.0.0.1:1", topics)));
    }

    /** A typo must not split a topic into two, of which one might match everything. */
    @Test
    void aWrongTopicIsNotTakenApart() {
        List<String> problems = Configs.problems(BRIDGE + "      - 'geo/52.5,# out 1'\n");
        assertTrue(problems.getFirst().contains("'geo/52.5,# out 1'"), problems.toString());
    }

    @Test
    void anAudienceWithACommaIsOne() throws ConfigException, InvalidValue {
        Problems problems = new Problems();
        String text = YamlSource.read("f", "a: ['urn:a,b', c]", problems).getFirst().text();
        assertEquals(List.of("urn:a,b", "c"), JwtKeys.AUDIENCE.type().parse(String.valueOf(text)));
    }

    /** Templates put several addresses into one item, which is unambiguous there. */
    @Test
    void addressesHaveNoCommas() throws ConfigException {
        CarillonConfig config =
                Configs.read(
                        """
                        bridges: {hq: {remotes: ["127.0.0.1:1, 127.0.0.1:2"], topics: [a]}}
                        """);
        assertEquals(2, config.bridges().get("hq").remote().addresses().size());
    }

    @Test
    void anyItemsAreReadBack() {
        RandomGenerator random = new Random(Seeds.one(1));
        for (int i = 0; i < 10_000; i++) {
            List<String> items =
                    random.ints(random.nextInt(1, 4), 0, 1 << 12)
                            .mapToObj(ItemsTest::item)
                            .toList();
            assertEquals(items, Items.split(Items.join(",", items)), items::toString);
        }
        assertEquals(Optional.of("a\\b"), Items.split("a\\b").stream().findFirst());
    }

    /** Builds a test item from a number, with two bits per character. */
    private static String item(int bits) {
        StringBuilder item = new StringBuilder();
        for (int rest = bits; rest > 0; rest >>= 2) {
            item.append("\\,a\\".charAt(rest & 3));
        }
        return item.toString();
    }
}
