package io.carillon.admission;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.auth.Identity;
import io.carillon.record.Principal;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Any recorded login is readable, and a corrupt topic restriction still restricts. */
final class PrincipalsFuzzTest {
    static Stream<Arguments> facts() {
        return Stream.of(
                        "ops\n\0s\n\0gdev\n\0ltcp\n\0p",
                        "\0ta/#\0b",
                        "\0t#/\0",
                        "\0asite=a=b\n\0atenant=x\n\0utenant=y\n\0u=\n\0anone",
                        "\0x\n\0h$stream/s/#")
                .map(each -> Arguments.of((Object) each.getBytes(UTF_8)));
    }

    @MethodSource("facts")
    @FuzzTest
    void anyFacts(byte[] data) {
        Set<String> facts = Set.copyOf(new String(data, UTF_8).lines().toList());
        Identity client =
                Principals.identity("c", Principals.forHistory(new Principal("ana", facts)));
        boolean restricted =
                facts.stream().anyMatch(fact -> fact.startsWith("\0t") || fact.equals("\0x"));
        assertEquals(restricted, client.grant().subscribe() != null);
        Map<String, String> attributes = new Principal("ana", facts).attributes();
        assertTrue(attributes.keySet().containsAll(client.grant().attributes().keySet()));
        attributes.forEach(
                (name, value) -> {
                    // The stored user's attribute takes precedence over the login's.
                    String stored = Principal.USER_ATTRIBUTE + name + "=";
                    boolean isStored = facts.stream().anyMatch(fact -> fact.startsWith(stored));
                    String start = isStored ? stored : Principal.ATTRIBUTE + name + "=";
                    assertTrue(facts.contains(start + value), name);
                });
    }
}
