package io.carillon.admission;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.auth.Identity;
import io.carillon.record.Principal;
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
    }
}
