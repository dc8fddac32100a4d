package io.carillon.check.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.check.nemesis.FaultKind;
import io.carillon.check.nemesis.FaultKind.Requirement;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RoundsTest {
    private static final int MANY = 300;

    private static List<Round> drawn(long seed, Set<Requirement> enabled) {
        Rounds rounds = new Rounds(seed, enabled, List.of());
        return IntStream.rangeClosed(1, MANY).mapToObj(rounds::round).toList();
    }

    private static List<Round> drawn() {
        return drawn(7, EnumSet.allOf(Requirement.class));
    }

    @Test
    void aSeedRepeatsThem() {
        assertEquals(drawn(), drawn());
        assertNotEquals(drawn(), drawn(8, EnumSet.allOf(Requirement.class)));
    }

    @Test
    void aRoundCanBeHadWithoutThoseBefore() {
        Rounds rounds = new Rounds(7, EnumSet.allOf(Requirement.class), List.of());
        assertEquals(drawn().get(41), rounds.round(42));
    }

    @Test
    void theyDiffer() {
        assertEquals(MANY, drawn().stream().map(Round::options).distinct().count());
    }

    @Test
    void allShapesAndFaultsAreDrawn() {
        List<Round> rounds = drawn();
        assertEquals(
                Set.of(1, 3, 5), rounds.stream().map(Round::nodes).collect(Collectors.toSet()));
        for (Fsync fsync : Fsync.values()) {
            assertTrue(rounds.stream().anyMatch(round -> round.fsync() == fsync), fsync.setting());
        }
        for (FaultKind kind : FaultKind.all(5, EnumSet.allOf(Requirement.class))) {
            assertTrue(
                    rounds.stream().anyMatch(round -> round.faults().contains(kind)), kind.label());
        }
    }

    @Test
    void whatADiskLosesIsWithTheOtherReplicas() {
        Set<FaultKind> losing = EnumSet.of(FaultKind.POWER, FaultKind.DISK_FAILS);
        List<Round> lossy =
                drawn().stream()
                        .filter(round -> round.fsync() != Fsync.ALWAYS)
                        .filter(round -> !Collections.disjoint(round.faults(), losing))
                        .toList();
        for (Round round : lossy) {
            assertTrue(round.replicas() >= 3, round::toString);
            assertFalse(round.together(), round::toString);
        }
        for (Fsync fsync : List.of(Fsync.INTERVAL, Fsync.OS)) {
            assertTrue(
                    lossy.stream()
                            .anyMatch(
                                    round ->
                                            round.fsync() == fsync
                                                    && round.faults().contains(FaultKind.POWER)),
                    fsync.setting());
        }
    }

    @Test
    void aNodeIsRestoredOnlyWhereOthersHaveItAll() {
        for (Round round : drawn()) {
            if (round.faults().contains(FaultKind.RESTORE)) {
                assertTrue(round.replicas() >= 3, round::toString);
                assertFalse(round.together(), round::toString);
            }
        }
    }

    @Test
    void nodesCanSufferWhatIsDrawn() {
        for (Round round : drawn()) {
            assertFalse(round.faults().isEmpty(), round::toString);
            assertTrue(round.replicas() <= round.nodes(), round::toString);
            for (FaultKind kind : round.faults()) {
                assertTrue(kind.fits(round.nodes()), () -> round + " " + kind);
            }
        }
    }

    @Test
    void withoutRootThereIsNothingThatTakesIt() {
        for (Round round : drawn(7, EnumSet.of(Requirement.NOTHING))) {
            assertTrue(
                    round.faults().stream()
                            .allMatch(kind -> kind.requirement() == Requirement.NOTHING),
                    round::toString);
        }
    }

    @Test
    void theOptionsAreWhatTheCheckerIsCalledWith() {
        Round round =
                new Round(
                        3,
                        99,
                        3,
                        2,
                        Fsync.OS,
                        List.of(FaultKind.KILL, FaultKind.ONE_WAY),
                        true,
                        150,
                        List.of("--network"));
        assertEquals(
                "--nodes 3 --set storage.fsync=os --set cluster.replicas=2 --seed 99"
                        + " --seconds 150 --faults kill,one-way --together --network",
                String.join(" ", round.options()));
    }
}
