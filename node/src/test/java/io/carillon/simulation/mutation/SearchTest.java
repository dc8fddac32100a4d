package io.carillon.simulation.mutation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchTest {
    @TempDir Path directory;

    /** Stands in for the simulator. Seed 1 always fails, and only seed 3 needs the removal. */
    public record Subject(int seconds) implements LongFunction<String> {
        @Override
        public String apply(long seed) {
            Map<Long, String> violations = new HashMap<>(Map.of(1L, "known", 3L, "stale"));
            violations.remove(3L);
            new AtomicLong().set(seed);
            return seed > 0 ? violations.get(seed) : "negative";
        }
    }

    private final List<Mutation> mutations = Mutations.in(List.of(Subject.class.getName()));

    private List<String> kills() throws Exception {
        List<String> kills = new ArrayList<>();
        Search search =
                new Search(
                        new Trials(mutations, Subject.class, 0, directory.resolve("journal")),
                        mutations,
                        (mutation, outcome) ->
                                kills.add(
                                        mutation.name().replaceAll(".*:", "")
                                                + " "
                                                + outcome.seed()
                                                + " "
                                                + outcome.violation()));
        LongStream.rangeClosed(1, 4).forEach(search::together);
        return kills;
    }

    @Test
    void blamesOnlyTheMutationThatFailsAPassingSeed() throws Exception {
        assertEquals(3, mutations.size());
        assertEquals(List.of("if1 2 negative", "remove1 3 stale"), kills());
    }

    @Test
    void resumesWithoutRepeatingARun() throws Exception {
        List<String> first = kills();
        Path journal =
                Files.writeString(
                        directory.resolve("journal"),
                        "\n{\"trial\":\"5",
                        StandardOpenOption.APPEND);
        long bytes = Files.size(journal);

        assertEquals(first, kills());
        assertEquals(bytes, Files.size(journal));
    }
}
