package io.carillon.check.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.carillon.check.failover.FleetGenerator.Request;
import io.carillon.testing.HarnessException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class GeneratorsTest {
    private final List<String> log = new ArrayList<>();

    @Test
    void aViolationInOneGeneratorFailsTheRun() throws Exception {
        try (Generators generators = new Generators(log::add)) {
            generators.start("a", responding("echo done 3; read next"));
            generators.start("b", responding("echo FAILED: lost; echo done 4; read next"));

            assertEquals(7, generators.request(Request.END));
            assertFalse(generators.passed());
            assertEquals(List.of("b: FAILED: lost"), log);
        }
    }

    @Test
    void aGeneratorThatExitsEndsTheRun() throws Exception {
        try (Generators generators = new Generators(log::add)) {
            generators.start("a", responding("echo out of memory"));

            assertThrows(HarnessException.class, () -> generators.request(Request.END));
            assertEquals(List.of("a: out of memory"), log);
        }
    }

    private static List<String> responding(String script) {
        return List.of("sh", "-c", "read request; " + script);
    }
}
