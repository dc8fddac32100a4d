package io.carillon.cluster.replication.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.cluster.replication.raft.Simulation.Disks;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Clusters that live through everything at once. {@code -Draft.seeds=1000} runs so many more, from
 * {@code -Draft.firstSeed} on, and with {@code -Draft.disks=RESTORED} on disks that forget.
 */
class RaftSimulationTest {
    private static final int SECONDS = 15;
    private static final int FIXED_SEEDS = 6;
    private static final int RANDOM_SEEDS = 2;

    @Test
    void nothingAcknowledgedIsLostWhateverHappens() {
        LongStream seeds =
                LongStream.concat(
                        LongStream.range(0, FIXED_SEEDS),
                        new Random().longs(RANDOM_SEEDS, 1_000, Integer.MAX_VALUE));
        List<Simulation.Outcome> all = run(seeds, Disks.SOUND);
        assertTrue(all.stream().mapToLong(Simulation.Outcome::comparisons).sum() > 0);
    }

    /**
     * In each of these seeds a follower once hung for good: behind entries of an earlier leader, in
     * a transfer whose number was given again, and at a request below its commit index.
     */
    @Test
    void replicasComeTogetherAfterDisksWereRestored() {
        run(LongStream.of(19, 109, 1543), Disks.RESTORED);
    }

    /**
     * One was away while all other voters left, and one's disk is due while a seal is under way.
     */
    @Test
    void rareTurnsOfAReconfigurationEndWell() {
        run(LongStream.of(4_001_672, 2_000_494), Disks.SOUND);
    }

    @Test
    void manySeedsOnDemand() {
        long first = Long.getLong("raft.firstSeed", 100_000);
        long count = Long.getLong("raft.seeds", 0);
        Disks disks = Disks.valueOf(System.getProperty("raft.disks", "SOUND"));
        List<Simulation.Outcome> all = run(LongStream.range(first, first + count), disks);
        System.out.printf(
                "%,d seeds: %,d acknowledged, %,d crashes, %,d terms, %,d replicas filled,"
                        + " %,d disks replaced, %,d other voters, %,d comparisons%n",
                count,
                all.stream().mapToLong(Simulation.Outcome::acknowledged).sum(),
                all.stream().mapToLong(Simulation.Outcome::crashes).sum(),
                all.stream().mapToLong(Simulation.Outcome::terms).sum(),
                all.stream().mapToLong(Simulation.Outcome::installs).sum(),
                all.stream().mapToLong(Simulation.Outcome::wipes).sum(),
                all.stream().mapToLong(Simulation.Outcome::reseats).sum(),
                all.stream().mapToLong(Simulation.Outcome::comparisons).sum());
    }

    @Test
    void theSameSeedIsTheSameRun() {
        assertEquals(
                Simulation.run(7, SECONDS, Disks.SOUND), Simulation.run(7, SECONDS, Disks.SOUND));
    }

    @Test
    void answersBeforeTheDiskHasThemAreNoticed() {
        boolean noticed =
                LongStream.range(10, 60)
                        .mapToObj(seed -> Simulation.run(seed, SECONDS, Disks.UNAWAITED))
                        .anyMatch(outcome -> !outcome.bad().isEmpty());
        assertTrue(noticed, "the simulator takes a broken log for a sound one");
    }

    private static List<Simulation.Outcome> run(LongStream seeds, Disks disks) {
        List<Simulation.Outcome> all =
                seeds.mapToObj(seed -> Simulation.run(seed, SECONDS, disks)).toList();
        List<Simulation.Outcome> bad =
                all.stream().filter(outcome -> !outcome.bad().isEmpty()).toList();
        assertEquals(List.of(), bad, "see the seeds of these runs");
        return all;
    }
}
