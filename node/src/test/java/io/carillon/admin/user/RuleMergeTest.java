package io.carillon.admin.user;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.api.acl.FilterSets;
import io.carillon.auth.acl.RuleSpec;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RuleMergeTest {
    private static final List<String> FILTERS = List.of("#", "a/#", "a/%u", "a/b", "+/b", "c");
    private final Random random = new Random(1);

    @Test
    void anAcceptedMergePermitsOnlyWhatWasOrIsPermitted() {
        int accepted = 0;
        for (int round = 0; round < 3_000; round++) {
            List<RuleSpec> before = edit(edit(List.of()));
            List<RuleSpec> after = edit(before);
            List<RuleSpec> now = edit(after);
            assertFalse(RuleMerge.widens(before, after, before), "without a later edit");
            List<RuleSpec> merged = RuleMerge.revert(before, after, now, _ -> {});
            if (RuleMerge.widens(before, now, merged)) {
                continue;
            }
            accepted++;
            for (String topic : List.of("a/b", "a/c", "c/b", "c", "d")) {
                for (boolean byDefault : List.of(true, false)) {
                    assertTrue(
                            !permits(merged, topic, byDefault)
                                    || permits(before, topic, byDefault)
                                    || permits(now, topic, byDefault),
                            () -> List.of(topic, before, after, now).toString());
                }
            }
        }
        assertTrue(accepted > 1_500, "accepted " + accepted);
    }

    private List<RuleSpec> edit(List<RuleSpec> rules) {
        RuleSpec added =
                new RuleSpec(
                        random.nextBoolean(),
                        "all",
                        List.of(FILTERS.get(random.nextInt(FILTERS.size()))),
                        List.of(),
                        false,
                        2,
                        true);
        return Stream.concat(rules.stream(), Stream.of(added))
                .filter(_ -> random.nextInt(4) > 0)
                .toList();
    }

    private static boolean permits(List<RuleSpec> rules, String topic, boolean byDefault) {
        return rules.stream()
                .filter(
                        rule ->
                                FilterSets.covers(
                                        rule.topics().getFirst().replace("%u", "b"), topic))
                .map(RuleSpec::allows)
                .reduce(Boolean::logicalAnd)
                .orElse(byDefault);
    }
}
