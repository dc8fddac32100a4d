package io.carillon.clusterbench;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.bench.cli.CommandFacts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command line of {@code cluster}. None of these cases starts a node. */
final class ClusterBenchMainTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "--help ~ 0: Usage: cluster",
                "--quick --results f --only form,tea ~ 2: cluster: --only takes some of form,cross,",
                "--only ~ 2: cluster: Missing required parameter for option '--only'",
                "--quik ~ 2: cluster: Unknown option: '--quik' Possible solutions: --quick",
            })
    void endsWithItsExitCodeAndSaysWhy(String line, String start) throws Exception {
        String outcome = CommandFacts.outcome(line, CommandFacts.main(ClusterBenchMain::new));

        assertTrue(outcome.startsWith(start), outcome);
    }
}
