package io.carillon.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.bench.cli.CommandFacts;
import io.carillon.bench.cli.CommandLines;
import io.carillon.testing.HarnessException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OptionsTest {

    @Test
    void theQuickOneIsShorterAndWhatIsSaidGoesBeforeIt() {
        Options full = parse();
        Options quick = parse("--seconds", "7", "--quick", "a=h:1", "b=h:2:3");

        assertEquals(3, full.rounds());
        assertEquals(1, quick.rounds());
        assertEquals(7, quick.seconds());
        assertTrue(quick.warmup() < full.warmup());
        assertEquals(List.of("a", "b"), quick.given.stream().map(ExternalBroker::name).toList());
    }

    @Test
    void selectsLoadsByNameAndByGroup() {
        List<String> names =
                LoadCases.of(parse("--scenarios", "single-q1,latency")).stream()
                        .map(LoadCase::name)
                        .toList();

        assertEquals(List.of("single-q1", "latency-q0", "latency-q1"), names);
    }

    @Test
    void everyLoadHasANameOfItsOwn() {
        List<LoadCase> loads = LoadCases.of(parse());

        assertEquals(loads.size(), Set.copyOf(loads.stream().map(LoadCase::name).toList()).size());
        assertTrue(LoadCases.list(loads).contains("pairs-q0"));
    }

    @ParameterizedTest
    @CsvSource({
        "--rounds 0, '--rounds takes a number from 1 to 99, not ''0'''",
        "--window 65536, '--window takes a number from 1 to 65535, not ''65536'''",
    })
    void saysWhatIsWrong(String line, String message) {
        HarnessException e = assertThrows(HarnessException.class, () -> parse(line.split(" ")));

        assertEquals(message, e.getMessage());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "--seconds x ~ option '--seconds': 'x' is not an int Try: compare --help",
                "--seconds ~ Missing required parameter for option '--seconds'",
                "--round 3 ~ Unknown option: '--round' Possible solutions: --rounds",
                "emq ~ a broker is given as NAME=HOST:PORT",
            })
    void aWrongCommandLineEndsWithTwo(String line, String message) throws Exception {
        String outcome = CommandFacts.outcome(line, CommandFacts.main(CompareMain::new));

        assertTrue(outcome.startsWith("2: compare: ") && outcome.contains(message), outcome);
    }

    @Test
    void theLastOfARepeatedOptionCounts() {
        assertEquals(
                Set.of("idle"), parse("--scenarios", "tls", "--scenarios", "idle").scenarios());
    }

    @Test
    void namesTheLoadsWhenOneIsUnknown() {
        HarnessException e =
                assertThrows(
                        HarnessException.class, () -> LoadCases.of(parse("--scenarios", "pears")));

        assertTrue(
                e.getMessage().contains("'pears'; there are fleet, fleet-cluster, transient,"),
                e.getMessage());
    }

    private static Options parse(String... words) {
        Options options = new Options();
        CommandLines.create(options).parseArgs(words);
        options.validate();
        return options;
    }
}
