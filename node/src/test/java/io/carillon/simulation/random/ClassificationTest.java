package io.carillon.simulation.random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Degradation;
import io.carillon.simulation.random.history.Excuse;
import io.carillon.simulation.random.history.Finding;
import io.carillon.simulation.random.history.Health;
import io.carillon.simulation.random.history.Impact;
import io.carillon.simulation.random.history.Miss;
import io.carillon.simulation.random.history.Obligation;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Plan;
import io.carillon.simulation.world.SimNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Makes a healthy node misbehave in ways that no fault excuses, and checks how the finding is
 * classified.
 */
class ClassificationTest {
    private static final Plan CALM =
            Plan.of(1, new Plan.Size(1, 1)).with(List.of(), List.of()).withTiming(0, 25);

    private static final long FAULT_AT = 5_000;
    private static final long NEAR_AT = FAULT_AT + 1_000;
    private static final long FAR_AT = FAULT_AT + Health.AFTERMATH_MILLIS + 2_000;

    @Test
    void aDisconnectNearAFaultIsADegradation() {
        Result result = afterFault(run -> kickAt(run, NEAR_AT));

        assertEquals(List.of(), result.violations());
        assertEquals(Set.of(Degradation.DISCONNECTED), result.degradations().keySet());
        assertEquals(Check.ISOLATION, result.firstFinding().orElseThrow().check());
    }

    @Test
    void aDisconnectWithoutAFaultIsAViolationEvenJustAfterTheStart() {
        Result result = Run.of(CALM, false, run -> kickAt(run, FAULT_AT));

        assertEquals(List.of(Check.ISOLATION), violatedChecks(result));
        assertEquals(Map.of(), result.degradations());
    }

    @Test
    void aDegradationDoesNotHideALaterViolationOfTheSameCheck() {
        Result result =
                afterFault(
                        run -> {
                            kickAt(run, NEAR_AT);
                            kickAt(run, FAR_AT);
                        });

        assertEquals(List.of(Check.ISOLATION), violatedChecks(result));
        assertEquals(Set.of(Degradation.DISCONNECTED), result.degradations().keySet());
    }

    @Test
    void aStallThatEndsNearAFaultIsADegradation() {
        Result result = afterFault(run -> stallAt(run, NEAR_AT, 4_000));

        assertEquals(List.of(), result.violations());
        assertTrue(result.degradations().containsKey(Degradation.LATE_RESPONSE));
    }

    @Test
    void aStallThatOutlastsTheFaultIsAViolation() {
        Result result = afterFault(run -> stallAt(run, NEAR_AT, FAR_AT - NEAR_AT));

        assertTrue(violatedChecks(result).contains(Check.LATENCY), result.violations()::toString);
    }

    @Test
    void theLossOfAnAcknowledgedMessageIsAViolationNearAFaultToo() {
        Result result = afterFault(run -> run.world.in(NEAR_AT, () -> acknowledgeUnsent(run)));

        assertTrue(violatedChecks(result).contains(Check.P1_LOSS), result.violations()::toString);
    }

    @Test
    void aRunGoesOnAfterADegradation() {
        Result result =
                afterFault(
                        run -> {
                            run.world.in(
                                    NEAR_AT,
                                    () ->
                                            run.findings.degrade(
                                                    Degradation.LATE_FAILOVER, Check.P9_FAILOVER));
                            kickAt(run, FAR_AT);
                        });

        assertEquals(List.of(Check.ISOLATION), violatedChecks(result));
    }

    @Test
    void anExcusedMissIsReportedByObligationAndCause() {
        Result result =
                Run.of(
                        CALM,
                        false,
                        run -> {
                            for (boolean met : List.of(true, false)) {
                                run.findings
                                        .owe(Obligation.LAST_STATUS)
                                        .unless(true, Excuse.NODE_FAULT)
                                        .require(met, "met:", met);
                            }
                        });
        Summary summary = new Summary();
        summary.add(result);

        assertEquals(List.of(), result.violations());
        assertEquals(
                List.of(new Finding(Check.P6_RETAINED, "met: false")),
                result.misses().get(new Miss(Obligation.LAST_STATUS, Excuse.NODE_FAULT)));
        assertTrue(
                summary.toString().matches("(?s).*LAST_STATUS NODE_FAULT +1 +1.0000 +1 +\\[1].*"),
                summary::toString);
    }

    @Test
    void theRateCountsRunsAndNamesTheirSeeds() {
        Finding late = new Finding(Check.LATENCY, "late");
        Rates<Degradation> rates = new Rates<>("Degradation");
        rates.add(7, Map.of(Degradation.LATE_RESPONSE, List.of(late, late)));
        rates.add(
                5,
                Map.of(
                        Degradation.LATE_RESPONSE,
                        List.of(late),
                        Degradation.LATE_WILL,
                        List.of(late)));
        rates.add(6, Map.of());
        rates.add(8, Map.of());

        assertEquals(
                """
                Degradation                               runs  per run  findings  seeds
                LATE_RESPONSE                                2   0.5000         3  [5, 7]
                LATE_WILL                                    1   0.2500         1  [5]
                any                                          2   0.5000         4
                """,
                rates.toString());
    }

    /** Runs a script with one injected fault: a short delay, which excuses nothing later. */
    private static Result afterFault(Consumer<RunContext> script) {
        return Run.of(
                CALM,
                false,
                script.andThen(
                        run ->
                                run.world.in(
                                        FAULT_AT,
                                        () ->
                                                run.health
                                                        .begin(Impact.delay(node(run)))
                                                        .repairAt(FAULT_AT + 100))));
    }

    private static void kickAt(RunContext run, long millis) {
        run.world.in(
                millis,
                () ->
                        assertTrue(
                                node(run)
                                        .clients()
                                        .connections()
                                        .admin()
                                        .disconnect("sub1", "a test")));
    }

    private static void stallAt(RunContext run, long millis, long duration) {
        run.world.in(millis, () -> node(run).disk().hang(duration));
    }

    private static void acknowledgeUnsent(RunContext run) {
        run.newMessage("data/1", QoS.AT_LEAST_ONCE, 8).acknowledgedAt = run.now();
    }

    private static SimNode node(RunContext run) {
        return run.nodes.getFirst();
    }

    private static List<Check> violatedChecks(Result result) {
        return result.violations().stream().map(Finding::check).toList();
    }
}
