package io.carillon.cluster.membership;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.cluster.DiskId;
import io.carillon.cluster.Incarnation;
import io.carillon.cluster.NodeId;
import io.carillon.testing.Cost;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Arbitrary bytes from an unauthenticated node that tries to join. */
class MemberFuzzTest {

    static Stream<Arguments> greetings() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new Greeting(
                        "c",
                        new NodeId("n1"),
                        new HostPort("::1", 5701),
                        new Greeting.Details(true, "5.7", new HostPort("::1", 7701)))
                .write(out);
        return Stream.of(Arguments.of((Object) out.toByteArray()));
    }

    @MethodSource("greetings")
    @FuzzTest
    void anyGreeting(byte[] data) throws IOException {
        Cost.check(data.length, () -> readGreeting(data));
    }

    private static void readGreeting(byte[] data) throws IOException {
        Greeting greeting;
        try {
            greeting = Greeting.read(new ByteArrayInputStream(data));
        } catch (IOException e) {
            return;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        greeting.write(out);
        assertEquals(greeting, Greeting.read(new ByteArrayInputStream(out.toByteArray())));
    }

    static Stream<Arguments> reports() {
        MemberCard card = Cards.card(1);
        Map<NodeId, HostPort> nodes = Map.of(card.node(), card.peer());
        return Stream.of(
                Arguments.of((Object) new MemberReport("c", card, 1, nodes, nodes).encode()));
    }

    @MethodSource("reports")
    @FuzzTest
    void anyReport(byte[] data) throws IOException {
        Cost.check(data.length, () -> readReport(data));
    }

    private static void readReport(byte[] data) throws IOException {
        MemberReport report;
        try {
            report = MemberReport.decode(data);
        } catch (IOException e) {
            return;
        }
        assertEquals(report, MemberReport.decode(report.encode()));
    }

    /** An input has a line NAME=VALUE for each attribute. */
    static Stream<Arguments> cards() {
        MemberCard card =
                new MemberCard(
                        new NodeId("n1"),
                        new Incarnation(new DiskId(1, 2), 3, -4),
                        new HostPort("h", 7701),
                        new Release(1, 2, 3),
                        16,
                        3,
                        "z",
                        false,
                        Map.of("mqtt.maxQos", "2"),
                        1,
                        false,
                        0);
        String lines =
                card.attributes().entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .collect(Collectors.joining("\n"));
        return Stream.of(Arguments.of((Object) lines.getBytes(UTF_8)));
    }

    @MethodSource("cards")
    @FuzzTest
    void anyCard(byte[] data) {
        Cost.check(data.length, () -> readCard(data));
    }

    private static void readCard(byte[] data) {
        Map<String, String> attributes = new HashMap<>();
        for (String line : new String(data, UTF_8).split("\n", -1)) {
            String[] nameAndValue = line.split("=", 2);
            attributes.put(nameAndValue[0], nameAndValue[nameAndValue.length - 1]);
        }
        MemberCard card;
        try {
            card = MemberCard.of(attributes);
        } catch (IllegalArgumentException e) {
            return;
        }
        assertEquals(card, MemberCard.of(card.attributes()));
    }
}
