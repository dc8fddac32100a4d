package io.carillon.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A short run on a cluster: what was acknowledged is kept whatever happens to the nodes. */
@Tag("soak")
@Execution(ExecutionMode.CONCURRENT)
@Order(CheckIT.FIRST)
final class CheckIT {
    /** It takes longest: what else there is runs beside it. */
    static final int FIRST = 0;

    private static final String OPTIONS =
            "--nodes 3 --seconds 60 --rate 100 --settle 120 --seed 20261122"
                    + " --faults all --network --disks --fleet 60 --busy-machine";

    /** Kept if it fails: the history and the logs of the nodes are in it. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void threeNodesKeepTheirPromises() throws Exception {
        CheckProgram.requireRootFor(OPTIONS);
        CheckProgram.Ended ended = CheckProgram.run(folder, OPTIONS);
        System.out.println(ended.output());
        assertEquals(0, ended.exit(), ended.output());
        assertEquals(
                1,
                ended.output()
                        .lines()
                        .filter(line -> line.matches("revoked access .* kept"))
                        .count(),
                ended.output());
    }
}
