package io.carillon.check.judge;

import static io.carillon.check.history.ProbeOutcome.ALLOWED;
import static io.carillon.check.history.ProbeOutcome.DENIED;
import static io.carillon.check.history.ProbeOutcome.UNAVAILABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.check.history.Event;
import io.carillon.check.history.ProbeOutcome;
import io.carillon.check.history.Revocation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RevocationRuleTest {
    private static final long MILLI = 1_000_000;

    private final List<Event> events = new ArrayList<>();

    @Test
    void passesWhenEachNodeAllowsAndThenDeniesEachKind() throws IOException {
        cover(0);
        cover(1);
        end(0);
        end(1);
        assertBroken();
        assertEquals(10, decision().checked());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acceptanceAfterFiveSecondsIsAViolation(boolean established) throws IOException {
        revoke("ana", Revocation.DISABLE_USER);
        events.add(
                new Event.AccessProbed(
                        6_001 * MILLI, 6_000 * MILLI, 2, "ana", established, ALLOWED));
        assertBroken("node-3 allowed ana 5000 ms after DISABLE_USER");
        assertEquals(2, decision().first().getFirst().events().size());
    }

    @Test
    void aLateResponseToAnEarlyProbeIsNoViolation() throws IOException {
        revoke("ana", Revocation.DELETE_USER);
        events.add(new Event.AccessProbed(20_000 * MILLI, 5_999 * MILLI, 0, "ana", false, ALLOWED));
        assertBroken();
        assertEquals(0, decision().checked());
    }

    @Test
    void accessMustNotComeBackAfterARestart() throws IOException {
        revoke("ana", Revocation.USER_RULE);
        probe(6_000, 0, "ana", DENIED);
        probe(9_000, 0, "ana", UNAVAILABLE);
        probe(31_000, 0, "ana", ALLOWED);
        assertBroken("node-1 allowed ana 30000 ms after USER_RULE");
    }

    @Test
    void anUnacknowledgedRevocationRequiresNothing() throws IOException {
        cover(0);
        probe(60_000, 0, "ana", ALLOWED);
        end(0);
        assertBroken();
    }

    @Test
    void aNodeThatDeniesEverythingProvesNothing() throws IOException {
        cover(0);
        for (Revocation kind : Revocation.values()) {
            probe(0, 1, kind.name(), DENIED);
            probe(6_000, 1, kind.name(), DENIED);
        }
        end(0);
        end(1);
        assertBroken("the probes of node-2 prove nothing about " + List.of(Revocation.values()));
    }

    @Test
    void aNodeThatWasDownMustRespondUnlessItLeft() throws IOException {
        cover(0);
        probe(0, 0, "ana", ALLOWED);
        probe(0, 3, "ana", ALLOWED);
        revoke("ana", Revocation.CHANGE_PASSWORD);
        probe(6_000, 0, "ana", UNAVAILABLE);
        end(0);
        assertBroken("node-1 never denied ana");
    }

    private void cover(int node) {
        for (Revocation kind : Revocation.values()) {
            probe(0, node, kind.name(), ALLOWED);
            revoke(kind.name(), kind);
            probe(6_000, node, kind.name(), DENIED);
        }
    }

    private void revoke(String user, Revocation kind) {
        events.add(new Event.AccessRevoked(1_000 * MILLI, user, kind));
    }

    private void probe(long millis, int node, String user, ProbeOutcome outcome) {
        events.add(
                new Event.AccessProbed(millis * MILLI, millis * MILLI, node, user, false, outcome));
    }

    private void end(int node) {
        events.add(new Event.ProbingEnded(90_000 * MILLI, node));
    }

    private Verdict.Decision decision() throws IOException {
        return Judge.of(events::forEach).decisions().stream()
                .filter(decision -> decision.promise().startsWith("revoked access"))
                .findFirst()
                .orElseThrow();
    }

    private void assertBroken(String... expected) throws IOException {
        assertEquals(
                List.of(expected),
                decision().first().stream().map(each -> each.violation().what()).toList());
    }
}
