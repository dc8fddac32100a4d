package io.carillon.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.QoS;
import io.carillon.stream.StreamEntry;
import io.carillon.stream.StreamRead;
import io.carillon.testing.Seeds;
import io.carillon.topic.TopicSets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares random reads with a list, amid appends, erasures, changing limits and restarts. */
class StreamModelTest {

    private record Sent(String topic, int number, long millis) {}

    private final TestStream stream = new TestStream(4);
    private final List<Sent> model = new ArrayList<>();
    private final Random random = new Random();
    private int published;
    private int perTopic;

    static LongStream seeds() {
        return Seeds.tiered(1, 4);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void readsMatchTheModel(long seed) {
        random.setSeed(seed);
        for (int step = 0; step < 200; step++) {
            switch (random.nextInt(12)) {
                case 0 -> stream.node = stream.node.crash();
                case 1 -> erase("dev/" + random.nextInt(20) + (random.nextBoolean() ? "/#" : "/a"));
                case 2 -> changeLimit();
                default -> publish();
            }
            Map<String, Integer> counts = new HashMap<>();
            List<Sent> displaced =
                    model.reversed().stream()
                            .filter(
                                    each ->
                                            counts.merge(each.topic(), 1, Integer::sum) > perTopic
                                                    && perTopic > 0)
                            .toList();
            model.removeAll(Set.copyOf(displaced));
            compare();
        }
        erase("#");
        assertEquals(0, stream.rows("iln"));
        assertEquals(0, stream.bytes());
        stream.node.assertHealthy();
    }

    private void changeLimit() {
        stream.node.advanceSeconds(3);
        perTopic = random.nextBoolean() ? 0 : 1 + random.nextInt(20);
        stream.limit(0, 1L << 40, perTopic);
    }

    private void publish() {
        stream.node.clock.advanceMillis(random.nextInt(300));
        for (int i = random.nextInt(60); i > 0; i--) {
            String topic =
                    "dev/"
                            + random.nextInt(1 + random.nextInt(20))
                            + List.of("", "/a", "/é/b").get(random.nextInt(3));
            model.add(new Sent(topic, ++published, stream.node.clock.millis()));
            stream.node.publish(
                    topic, published + " ".repeat(1 << random.nextInt(13)), QoS.AT_LEAST_ONCE);
        }
        stream.node.run();
    }

    private void erase(String filter) {
        int before = model.size();
        model.removeIf(each -> TopicSets.matches(filter, each.topic()));
        assertEquals(before - model.size(), stream.erase(filter, true));
        assertEquals(before - model.size(), stream.erase(filter, false));
    }

    private void compare() {
        String device = "dev/" + random.nextInt(20);
        String filter =
                List.of("#", "+/+/a", device, device + "/#", device + "/+/b")
                        .get(random.nextInt(5));
        long since = random.nextBoolean() ? 0 : anyTime();
        long until = random.nextBoolean() ? Long.MAX_VALUE : anyTime();
        StreamRead read =
                TestStream.query(filter)
                        .between(since, until)
                        .limit(1 << random.nextInt(9), 1 << random.nextInt(10, 20));

        List<StreamEntry> entries =
                random.nextBoolean()
                        ? stream.entries(read)
                        : stream.entries(read.reversed()).reversed();

        List<Sent> expected =
                model.stream()
                        .filter(
                                each ->
                                        TopicSets.matches(filter, each.topic())
                                                && each.millis() >= since
                                                && each.millis() < until)
                        .toList();
        Iterator<String> payloads = TestStream.payloads(entries).iterator();
        List<Sent> found =
                entries.stream()
                        .map(
                                each ->
                                        new Sent(
                                                each.topic(),
                                                Integer.parseInt(payloads.next()),
                                                each.arrivalMillis()))
                        .toList();
        assertEquals(
                expected.stream().collect(Collectors.groupingBy(Sent::topic)),
                found.stream().collect(Collectors.groupingBy(Sent::topic)));
        assertEquals(
                expected.stream().map(Sent::millis).toList(),
                found.stream().map(Sent::millis).toList());
    }

    private long anyTime() {
        return model.isEmpty()
                ? 0
                : model.get(random.nextInt(model.size())).millis() + random.nextInt(2);
    }
}
