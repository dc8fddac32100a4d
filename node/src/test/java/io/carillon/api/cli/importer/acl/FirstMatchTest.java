package io.carillon.api.cli.importer.acl;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.api.cli.importer.Findings;
import io.carillon.api.cli.importer.acl.AccessRule.Action;
import io.carillon.api.cli.importer.acl.AccessRule.Who;
import io.carillon.topic.TopicSets;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FirstMatchTest {
    private static final List<String> FILTERS =
            List.of("#", "a/#", "a/+", "+/b", "a/b", "a", "b/#", "$SYS/#");
    private static final List<String> TOPICS =
            List.of("a", "a/a", "a/b", "a/b/c", "b", "b/b", "c", "$SYS/b");
    private static final List<Who> WHOM =
            List.of(
                    Who.EVERYBODY,
                    Who.ANONYMOUS,
                    Who.ofUser("u"),
                    Who.ofUser("v"),
                    Who.ofClient("c"));
    private static final List<Who> CLIENTS =
            List.of(
                    new Who("u", "c", false),
                    new Who("u", "d", false),
                    new Who("v", "d", false),
                    new Who("", "c", true),
                    new Who("", "d", true));

    @Test
    void neverAllowsMoreAndSaysWhenItAllowsLess() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            List<AccessRule> ordered =
                    Stream.generate(
                                    () ->
                                            new AccessRule(
                                                    any(WHOM, random),
                                                    random.nextBoolean(),
                                                    Action.PUBLISH,
                                                    any(FILTERS, random)))
                            .limit(5)
                            .toList();
            Findings findings = new Findings();
            List<AccessRule> translated = FirstMatch.translate(ordered, findings);
            boolean warned = findings.report(false).getLinesCount() > 0;
            for (Who client : CLIENTS) {
                for (String topic : TOPICS) {
                    boolean there =
                            verdicts(ordered, client, topic).stream().findFirst().orElse(false);
                    List<Boolean> all = verdicts(translated, client, topic);
                    boolean here = all.contains(true) && !all.contains(false);
                    assertTrue(
                            here == there || (there && warned),
                            () -> client + " " + topic + " " + ordered);
                }
            }
        }
    }

    private static <T> T any(List<T> items, Random random) {
        return items.get(random.nextInt(items.size()));
    }

    private static List<Boolean> verdicts(List<AccessRule> rules, Who client, String topic) {
        return rules.stream()
                .filter(
                        rule ->
                                rule.who().includes(client)
                                        && TopicSets.matches(rule.filter(), topic))
                .map(AccessRule::allows)
                .toList();
    }
}
