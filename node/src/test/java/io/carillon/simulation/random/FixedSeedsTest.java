package io.carillon.simulation.random;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.simulation.random.plan.Feature;
import io.carillon.simulation.random.plan.Plan;
import io.carillon.testing.Commands;
import io.carillon.testing.Seeds;
import io.carillon.testing.Tiers;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FixedSeedsTest {
    static LongStream seeds() {
        return Seeds.range(1, Tiers.includesClusters() ? 30 : 3);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void guaranteesHold(long seed) {
        Result result = Run.of(Plan.of(seed), false);

        assertNull(
                result.failure(false)
                        .map(
                                violation ->
                                        Simulator.describe(
                                                result.plan(),
                                                violation,
                                                Run.of(result.plan(), true).trace()))
                        .orElse(null));
        assertTrue(result.acknowledged() > 0);
    }

    @Test
    @Tag("slow")
    void anotherJvmGivesTheSameTrace() {
        Plan plan =
                LongStream.iterate(1, seed -> seed + 1)
                        .mapToObj(Plan::of)
                        .filter(
                                each ->
                                        each.nodes() == 3
                                                && each.features().size() > 12
                                                && each.faults().size() > 12
                                                && !each.has(Feature.CLEANUP))
                        .findFirst()
                        .orElseThrow()
                        .withTiming(0, 15);

        String output =
                Commands.run(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:ActiveProcessorCount=7",
                        "-Xmx700m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Simulator.class.getName(),
                        "--seed=" + plan.seed(),
                        "--seconds=" + plan.seconds());

        assertTrue(output.contains("trace hash " + Run.of(plan, false).hash()), output);
    }
}
