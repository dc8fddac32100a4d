package io.carillon.auth.acl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.QoS;
import io.carillon.topic.TopicSets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which rules allow which clients. */
final class RulesTest {
    private static final QoS ANY = QoS.AT_MOST_ONCE;

    private static Rules rules(String yaml) throws AclException {
        return (Rules) YamlFile.read("acl.yaml", yaml, Set.of());
    }

    private static Subject subject(Rules rules, String user, String client, String... groups) {
        return rules.subject(user, client, Set.of(groups));
    }

    @Test
    void rulesSelectTheirClients() throws AclException {
        Rules rules =
                rules(
                        """
                        groups:
                          operators: [ann]
                        rules:
                          - {user: [ann, ben], allow: publish, topics: user}
                          - {client: press, allow: publish, topics: client}
                          - {group: operators, allow: publish, topics: group}
                          - {anonymous: true, allow: publish, topics: anonymous}
                          - {user: ann, client: press, allow: publish, topics: both}
                          - {allow: publish, topics: all}
                        """);
        assertEquals(
                List.of("user", "group", "all"), allowed(rules, subject(rules, "ann", "other")));
        assertEquals(
                List.of("user", "client", "group", "both", "all"),
                allowed(rules, subject(rules, "ann", "press")));
        assertEquals(List.of("user", "all"), allowed(rules, subject(rules, "ben", "other")));
        assertEquals(
                List.of("group", "all"), allowed(rules, subject(rules, "eve", "x", "operators")));
        assertEquals(
                List.of("client", "anonymous", "all"),
                allowed(rules, subject(rules, null, "press")));
    }

    private static List<String> allowed(Rules rules, Subject subject) {
        return List.of("user", "client", "group", "anonymous", "both", "all").stream()
                .filter(topic -> rules.whyPublish(subject, topic, ANY, false).allowed())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "ann,    c-1, devices/c-1/up,    true",
        "ann,    c-1, devices/c-2/up,    false",
        "ann,    c-1, home/ann,          true",
        "ann,    c-1, x-ann-c-1/y,       true",
        "ann,    +,   devices/+/up,      false",
        "ann,    a/b, devices/a/b/up,    false",
        "ann,    a/b, devices/a/up,      false",
        "#,      c-1, home/#,            false",
        ",       c-1, home/null,         false",
        ",       c-1, devices/c-1/up,    true",
        "$SYS,   c-1, $SYS/x,            false",
        "$SYS,   c-1, home/$SYS,         true",
    })
    void namesInTopics(String user, String client, String topic, boolean allowed)
            throws AclException {
        Rules rules =
                rules(
                        """
                        rules:
                          - allow: all
                            topics:
                              - devices/%c/up
                              - home/${username}
                              - x-%u-${clientid}/y
                              - '%u/x'
                        """);
        Subject subject = subject(rules, user, client);
        assertEquals(allowed, rules.whyPublish(subject, topic, ANY, false).allowed());
        assertEquals(allowed, rules.whyReceive(subject, topic).allowed());
    }

    /** With an empty name, a filter that consists only of the name's placeholder would be empty. */
    @Test
    void anEmptyNameIsLeftToTheNextRule() throws AclException {
        Rules rules =
                rules(
                        """
                        rules:
                          - allow: all
                            topics: ['%u', '%c', open]
                        """);
        Subject nameless = subject(rules, "", "");
        assertFalse(rules.whyPublish(nameless, "a", ANY, false).allowed());
        assertFalse(rules.whySubscribe(nameless, "#", ANY).allowed());
        assertTrue(rules.whyPublish(nameless, "open", ANY, false).allowed());
    }

    /** A deny rule applies whatever names clients choose. */
    @ParameterizedTest
    @CsvSource({
        "ann,   press-7,        devices/press-7/firmware,         false",
        "ann,   press-7,        devices/press-7/up,               true",
        "ann,   press-7,        devices/press-8/firmware,         true",
        "ann,   site-1/press-7, devices/site-1/press-7/firmware,  false",
        "ann,   site-1/press-7, devices/site-1/press-7/up,        true",
        "ann,   site-1/press-7, devices/site-1/firmware,          true",
        "ann,   /,              devices///firmware,               false",
        "ann,   a/,             devices/a//firmware,              false",
        "ann,   $a,             devices/$a/firmware,              false",
        "ann,   +,              devices/press-7/firmware,         false",
        "ann,   +,              devices/press-7/up,               true",
        "ann,   a/+b,           devices/a/press-7/firmware,       false",
        "ann,   a/+b,           devices/press-7/firmware,         true",
        "ann,   a/#/b,          devices/a/press-7/up,             false",
        "ann,   #,              devices,                          false",
        "ann,   #,              home/a,                           true",
        "ann,   c+,             logs/of-press-7,                  false",
        "ann,   c/d,            logs/of-c/d,                      false",
        "ann/b, c,              ann/b/keys,                       false",
        "$SYS,  c,              $SYS/keys,                        false",
        "'',    c,              /keys,                            false",
        "#,     c,              home/a,                           false",
        ",      c,              /keys,                            true",
    })
    void whatIsDeniedToAnyName(String user, String client, String topic, boolean allowed)
            throws AclException {
        Rules rules =
                rules(
                        """
                        rules:
                          - allow: all
                            topics: ['#', '$SYS/#']
                          - deny: all
                            topics:
                              - devices/%c/firmware
                              - logs/of-${clientid}
                              - '%u/keys'
                        """);
        Subject subject = subject(rules, user, client);
        assertEquals(allowed, rules.whyPublish(subject, topic, ANY, false).allowed());
        assertEquals(allowed, rules.whyReceive(subject, topic).allowed());
        assertEquals(allowed, rules.whySubscribe(subject, topic, ANY).allowed());
    }

    @Test
    void limitsOfQosAndRetain() throws AclException {
        Rules rules =
                rules(
                        """
                        rules:
                          - {allow: all, topics: a, maxQos: 1, retain: false}
                          - {allow: publish, topics: a, maxQos: 0}
                        """);
        Subject subject = subject(rules, "ann", "c");
        assertTrue(rules.whyPublish(subject, "a", QoS.AT_LEAST_ONCE, false).allowed());
        assertFalse(rules.whyPublish(subject, "a", QoS.EXACTLY_ONCE, false).allowed());
        assertFalse(rules.whyPublish(subject, "a", QoS.AT_LEAST_ONCE, true).allowed());
        assertTrue(rules.whyPublish(subject, "a", QoS.AT_MOST_ONCE, true).allowed());
        assertTrue(rules.whySubscribe(subject, "a", QoS.AT_LEAST_ONCE).allowed());
        assertFalse(rules.whySubscribe(subject, "a", QoS.EXACTLY_ONCE).allowed());
    }

    @Test
    void theRuleThatDecides() throws AclException {
        Rules rules =
                rules(
                        """
                        rules:
                          - allow: all
                            topics:
                              - plant/+
                              - plant/#
                            maxQos: 1
                          - deny: subscribe
                            topics: plant/secret
                        """);
        Subject subject = subject(rules, "ann", "c");
        assertEquals(
                "acl.yaml:4: allow all plant/+, maxQos 1",
                rules.whyPublish(subject, "plant/a", ANY, false).by());
        assertEquals(
                "acl.yaml:4: allow all plant/+, maxQos 1, which is not enough",
                rules.whyPublish(subject, "plant/a", QoS.EXACTLY_ONCE, false).by());
        assertEquals(
                "no rule of acl.yaml allows plants",
                rules.whyPublish(subject, "plants", ANY, false).by());
        assertEquals(
                "acl.yaml:8: deny subscribe plant/secret",
                rules.whySubscribe(subject, "plant/#", ANY).by());
        assertEquals(
                "acl.yaml:5: allow all plant/#, maxQos 1",
                rules.whySubscribe(subject, "plant/a/#", ANY).by());
        assertEquals(
                "acl.yaml:4: allow all plant/+, maxQos 1, which is not enough",
                rules.whySubscribe(subject, "+/b", ANY).by());
    }

    /**
     * A client may subscribe to a filter exactly if it may receive every topic that matches.
     * Checked with random rules, users and filters, over all topics of a few levels.
     */
    @Test
    void aFilterIsAllowedIfEachOfItsTopicsIs() throws AclException {
        List<String> levels = List.of("a", "ann", "eve", "$a", "z");
        List<String> topics = new ArrayList<>(levels);
        for (int i = 0; topics.size() < 5 + 25 + 125 + 625; i++) {
            String start = topics.get(i);
            levels.forEach(level -> topics.add(start + "/" + level));
        }
        List<String> users = List.of("ann", "ann", "eve", "eve", "+", "z#");
        Random random = new Random(3);
        int allowed = 0;
        for (int round = 0; round < 5_000; round++) {
            StringBuilder yaml = new StringBuilder("rules:\n");
            for (int i = random.nextInt(1, 5); i > 0; i--) {
                yaml.append(random.nextInt(4) == 0 ? "- deny: all\n" : "- allow: subscribe\n")
                        .append(random.nextInt(4) == 0 ? "  user: [ann, ben]\n" : "")
                        .append("  topics: '" + filter(random, "%u") + "'\n");
            }
            Rules rules = rules(yaml.toString());
            Subject subject = subject(rules, users.get(random.nextInt(users.size())), "c");
            String filter = filter(random, "ann");
            boolean all =
                    topics.stream()
                            .filter(topic -> TopicSets.matches(filter, topic))
                            .allMatch(topic -> rules.whyReceive(subject, topic).allowed());
            assertEquals(
                    all,
                    rules.whySubscribe(subject, filter, ANY).allowed(),
                    filter + " by " + yaml);
            assertEquals(all, rules.whySubscribe(subject, filter, ANY).allowed());
            allowed += all ? 1 : 0;
        }
        assertTrue(allowed > 500, "only " + allowed + " filters were allowed");
    }

    /**
     * Returns a filter of at most three levels, so that topics of four represent all longer ones.
     */
    private static String filter(Random random, String name) {
        List<String> levels = List.of("a", "a", name, "+", "+", "$a");
        StringBuilder filter = new StringBuilder();
        for (int i = random.nextInt(3); i > 0; i--) {
            filter.append(levels.get(random.nextInt(levels.size()))).append('/');
        }
        return filter + (random.nextInt(3) == 0 ? "#" : levels.get(random.nextInt(levels.size())));
    }
}
