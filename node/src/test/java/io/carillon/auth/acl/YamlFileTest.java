package io.carillon.auth.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Carillon's own format. Errors name their line. */
final class YamlFileTest {
    private static String problems(String yaml) {
        return assertThrows(AclException.class, () -> YamlFile.read("acl.yaml", yaml, Set.of()))
                .getMessage();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "#",
                "rules:",
                "- allow: all",
                "rule: []",
                "rules: [{allow: all, topics: a}, {allow: write, topics: a}]",
                "rules: [{allow: all, deny: all, topics: a}]",
                "rules: [{topics: a}]",
                "rules: [{allow: all}]",
                "rules: [{allow: all, topics: a/#/b}]",
                "rules: [{allow: all, topics: $share/g/a}]",
                "rules: [{allow: all, topic: a}]",
                "rules: [{allow: all, topics: []}]",
                "rules: [{allow: all, topics: [a, [b]]}]",
                "rules: [{allow: all, topics: a, user: }]",
                "rules: [{allow: all, topics: a, user: []}]",
                "rules: [{allow: all, topics: a, maxQos: 3}]",
                "rules: [{deny: all, topics: a, maxQos: 1}]",
                "rules: [{allow: subscribe, topics: a, retain: false}]",
                "rules: [{allow: all, topics: a, allow: all}]",
                "rules: [&x {allow: all, topics: a}, *x]",
                "rules: [[[[[[a]]]]]]",
                "groups: [a]",
                "{? [a] : b}",
                "rules: [] %",
                "rules: []\n---\nrules: []",
            })
    void isRefusedWithItsLine(String yaml) {
        String problems = problems(yaml);
        assertTrue(problems.startsWith("acl.yaml, line "), problems);
    }

    @Test
    void aMistakeInAFirstMatchRuleIsNeverIgnored() {
        for (String rule :
                List.of(
                        "deny: read",
                        "deny: connect, topics: a",
                        "deny: receive, qos: 1",
                        "allow: publish, qos: 3",
                        "allow: all, maxQos: 1",
                        "allow: all, topics: []",
                        "allow: all, when: never")) {
            assertThrows(
                    AclException.class,
                    () ->
                            YamlFile.read(
                                    "acl.yaml",
                                    "order: first-match\nrules: [{" + rule + "}]",
                                    Set.of()),
                    rule);
        }
    }

    @Test
    void allMistakesAtOnce() {
        assertEquals(
                """
                acl.yaml, line 2: 'allow' is one of all, publish, subscribe
                acl.yaml, line 5: '#' must be the last level and fill it: a#
                acl.yaml, line 6: unknown key 'users'; use one of user, client, group, anonymous,\
                 allow, deny, topics, maxQos, retain\
                """,
                problems(
                        """
                        rules:
                          - allow: read
                            topics: a
                          - allow: publish
                            topics: [b, a#]
                            users: ann
                        """));
    }

    /** An unquoted # begins a comment, so the value is empty. */
    @Test
    void aFilterThatYamlTakesForAComment() {
        String problems = problems("rules:\n  - allow: all\n    topics: #\n");
        assertTrue(problems.endsWith("one with a # needs quotes"), problems);
    }

    @Test
    void tooManyUsersForTheirTopics() {
        StringBuilder users = new StringBuilder();
        StringBuilder topics = new StringBuilder();
        for (int i = 0; i <= 1_000; i++) {
            users.append("u").append(i).append(',');
            topics.append("t").append(i).append(',');
        }
        String rule = "rules: [{allow: all, user: [" + users + "], topics: [" + topics + "]}]";
        assertTrue(problems(rule).endsWith("put them in a group"));
    }

    @Test
    void noRulesAtAll() throws AclException {
        assertEquals(0, YamlFile.read("acl.yaml", "rules: []", Set.of()).count());
    }
}
