package io.carillon.check.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.check.nemesis.FaultKind;
import io.carillon.testing.HarnessException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FiguresTest {
    private static final Round ROUND =
            new Round(4, 21, 3, 3, Fsync.ALWAYS, List.of(FaultKind.KILL), false, 120, List.of());
    private static final String VERDICT =
            """
            {"kept": false, "events": {"Sent": 100, "Acknowledged": 90},
             "promises": [
               {"promise": "P1 kept", "checked": 90, "violations": 2,
                "first": [{"what": "message 7 never came", "events": []}]},
               {"promise": "P5 once", "checked": 40, "violations": 0,
                "first": []}],
             "faults": [
               {"kind": "kill", "fault": "kill -9 of node-2", "recovered": true, "millis": 3100.5},
               {"kind": "kill", "fault": "kill -9 of node-1", "recovered": true, "millis": 900.2},
               {"kind": "pause", "fault": "SIGSTOP of node-1", "recovered": true, "millis": 80},
               {"kind": "kill", "fault": "kill -9 of node-1", "recovered": false, "millis": 7000}]}
            """;

    @TempDir Path folder;

    private Figures decided() throws IOException {
        Path file = Files.writeString(folder.resolve("verdict.json"), VERDICT);
        return RoundFigures.decided(ROUND, 150_000, JsonObject.read(file), "again", "there");
    }

    private static Figures undecided() {
        return RoundFigures.undecided(ROUND, 50_000, "ended with 2: no network", "again", "there");
    }

    @Test
    void aVerdictBecomesFigures() throws Exception {
        Figures figures = decided();
        assertEquals(1, figures.allRounds());
        assertEquals(new Figures.Promise(90, 2, 1), figures.promises().get("P1 kept"));
        assertEquals(
                new Figures.Faults(List.of(900L, 3101L), List.of(7_000L)),
                figures.faults().get("kill"));
        assertEquals(1, figures.faults().get("pause").count());
        assertEquals(
                List.of("P1 kept: 2 times, first: message 7 never came"),
                figures.findings().getFirst().what());
    }

    @Test
    void figuresAddUp() throws Exception {
        Figures sum = decided().campaign("seed 1").plus(undecided().campaign("seed 2"));
        sum = sum.plus(decided());
        assertEquals(List.of("seed 1", "seed 2"), sum.campaigns());
        assertEquals(350_000, sum.wallMillis());
        assertEquals(240, sum.loadSeconds());
        assertEquals(3, sum.allRounds());
        assertEquals(1, sum.undecided());
        assertEquals(2, sum.broken());
        assertEquals(200, sum.events().get("Sent"));
        assertEquals(new Figures.Promise(180, 4, 2), sum.promises().get("P1 kept"));
        assertEquals(List.of(900L, 900L, 3101L, 3101L), sum.faults().get("kill").recoveredMillis());
        assertEquals(6, sum.faults().get("kill").count());
    }

    @Test
    void noneAddsNothing() throws Exception {
        assertEquals(decided(), Figures.NONE.plus(decided()));
    }

    @Test
    void theFileIsReadAsItWasWritten() throws Exception {
        Figures figures = decided().campaign("seed 1, a \"machine\"").plus(undecided());
        Path file = Files.writeString(folder.resolve("f.json"), FiguresFile.json(figures));
        assertEquals(figures, FiguresFile.read(file));
    }

    @Test
    void anotherFileIsRefusedByName() throws IOException {
        Path file = Files.writeString(folder.resolve("other.json"), VERDICT);
        HarnessException e = assertThrows(HarnessException.class, () -> FiguresFile.read(file));
        assertTrue(String.valueOf(e.getMessage()).contains("other.json"), e::toString);
    }

    @Test
    void thePageTellsHowOftenWhatWasSeenAndHowToRepeatIt() throws Exception {
        String page = Page.of(decided().campaign("seed 1").plus(undecided()));
        for (String expected :
                List.of(
                        "| rounds                  |          2 |",
                        "| not decided             |          1 |",
                        "| P5 once ",
                        "| violations              |          2 |",
                        "| kill  |     3 |                      3.1 |   > 7.0 |",
                        "**round 4: 3 nodes, 3 replicas, fsync always, seed 21, not decided**",
                        "      again")) {
            assertTrue(page.contains(expected), () -> expected + " is not in\n" + page);
        }
    }
}
