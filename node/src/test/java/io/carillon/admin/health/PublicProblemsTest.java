package io.carillon.admin.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.api.problem.Findings;
import io.carillon.api.v1.Finding;
import io.carillon.metrics.Readiness;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PublicProblemsTest {
    @ParameterizedTest
    @CsvSource({
        "client, pump-7, 1, (hidden)",
        "client, tenants/acme/$1(a, 1, (hidden)",
        "client, e, 1, (hidden)",
        "client, x, 300, (hidden)",
        "stream-reader, billing, 1, (hidden)",
        "sink, history, 1, history"
    })
    void clientsAreNotNamed(String kind, String part, int repeats, String shown) {
        String name = part.repeat(repeats);
        String inText = name.substring(0, Math.min(name.length(), WarningRule.SUBJECT_LENGTH_MAX));
        Finding problem =
                Findings.warning("A", "The queue of " + inText + " grows.", "Delete " + name + ".")
                        .toBuilder()
                        .addSubjects(Findings.subject(kind, name))
                        .build();

        Readiness.Problem described = PublicProblems.describe(problem);

        assertEquals("The queue of " + shown + " grows.", described.message());
        assertEquals("Delete " + shown + ".", described.fix());
    }
}
