package io.carillon.check.campaign;

import io.carillon.check.nemesis.FaultKind;
import io.carillon.check.nemesis.FaultKind.Requirement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * The rounds of a campaign. Each depends only on the campaign's seed and its own number, so any
 * round can be generated alone.
 *
 * @param enabled the facilities that the nodes get for injecting faults
 * @param more options that all rounds have
 */
record Rounds(long seed, Set<Requirement> enabled, List<String> more) {
    private static final List<Integer> NODES = List.of(1, 3, 3, 5);
    private static final List<Integer> REPLICAS_OF_THREE = List.of(3, 3, 3, 3, 2);
    private static final List<Integer> REPLICAS_OF_FIVE = List.of(3, 5);
    private static final int SECONDS_MIN = 120;
    private static final int SECONDS_MAX = 300;
    private static final int SEEDS = 1_000_000;

    /**
     * How many kinds of fault a round combines; usually few, so that their effects can be told
     * apart.
     */
    private static final List<Integer> KINDS = List.of(1, 2, 3, 4, Integer.MAX_VALUE);

    /** An odd number with well-mixed bits, so that neighboring seeds and numbers differ. */
    private static final long SPREAD = 0x9E37_79B9_7F4A_7C15L;

    Rounds {
        enabled = Set.copyOf(enabled);
        more = List.copyOf(more);
    }

    /** The round of that number, from 1. */
    Round round(int number) {
        Random random = new Random((seed * SPREAD + number) * SPREAD);
        int nodes = pick(NODES, random);
        int replicas =
                switch (nodes) {
                    case 3 -> pick(REPLICAS_OF_THREE, random);
                    case 5 -> pick(REPLICAS_OF_FIVE, random);
                    default -> 1;
                };
        Fsync fsync = pick(List.of(Fsync.values()), random);
        int ofFaults = random.nextInt(SEEDS);
        List<FaultKind> faults = faults(nodes, replicas, fsync, random);
        return new Round(
                number,
                ofFaults,
                nodes,
                replicas,
                fsync,
                faults,
                random.nextBoolean() && fsync.survivesTogether(faults),
                random.nextInt(SECONDS_MIN, SECONDS_MAX + 1),
                more);
    }

    private List<FaultKind> faults(int nodes, int replicas, Fsync fsync, Random random) {
        List<FaultKind> survived =
                FaultKind.all(nodes, enabled).stream()
                        .filter(kind -> fsync.survives(kind, replicas))
                        .toList();
        List<FaultKind> drawn = new ArrayList<>(survived);
        Collections.shuffle(drawn, random);
        return drawn.stream().limit(pick(KINDS, random)).sorted().toList();
    }

    private static <T> T pick(List<T> of, Random random) {
        return of.get(random.nextInt(of.size()));
    }
}
