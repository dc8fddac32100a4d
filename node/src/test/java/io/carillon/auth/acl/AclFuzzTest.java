package io.carillon.auth.acl;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.testing.Cost;
import java.util.List;
import java.util.Set;

/**
 * Any bytes yield rules or an {@link AclException}, and rules give equal answers to equivalent
 * questions. Each build replays the seeds, and {@code .ci/fuzz} searches for more.
 */
final class AclFuzzTest {
    private static final List<String> TOPICS =
            List.of("a", "a/b", "a/b/c", "$SYS/x", "/", "ann/press", "devices/press/up");

    private interface Reader {
        Policy read(String file, String text) throws AclException;
    }

    @FuzzTest
    void yamlOrAclException(byte[] input) {
        Cost.check(
                input.length,
                () -> check((file, text) -> YamlFile.read(file, text, Set.of()), input));
    }

    @FuzzTest
    void mosquittoOrAclException(byte[] input) {
        Cost.check(input.length, () -> check(MosquittoFile::read, input));
        Cost.check(input.length, () -> check(MosquittoFile::readOrdered, input));
    }

    private static void check(Reader reader, byte[] input) {
        Policy rules;
        try {
            rules = reader.read("fuzz", new String(input, UTF_8));
        } catch (AclException e) {
            if (!String.valueOf(e.getMessage()).startsWith("fuzz, line ")) {
                throw new AssertionError("refused without a line", e);
            }
            return;
        }
        check(rules, rules.subject("ann", "press", Set.of("operators")));
        check(rules, rules.subject("a/b", "+press", Set.of()));
        check(rules, rules.subject("", "a/#", Set.of()));
    }

    private static void check(Policy rules, Subject subject) {
        boolean connect = rules.whyConnect(subject).allowed();
        if (connect != rules.whyConnect(subject).allowed()) {
            throw new AssertionError("two answers on connecting");
        }
        for (String topic : TOPICS) {
            TopicFilter filter = TopicFilter.of(topic);
            boolean subscribe = rules.whySubscribe(subject, filter, QoS.AT_MOST_ONCE).allowed();
            if ((subscribe != rules.whyReceive(subject, topic).allowed()
                            && !rules.filtersDeliveries())
                    || subscribe
                            != rules.whySubscribe(subject, filter, QoS.AT_MOST_ONCE).allowed()) {
                throw new AssertionError("two answers on getting " + topic);
            }
            boolean publish = rules.whyPublish(subject, topic, QoS.EXACTLY_ONCE, true).allowed();
            if (publish != rules.whyPublish(subject, topic, QoS.EXACTLY_ONCE, true).allowed()) {
                throw new AssertionError("two answers on publishing to " + topic);
            }
        }
        if (!rules.filtersDeliveries()
                && rules.whySubscribe(subject, TopicFilter.of("#"), QoS.AT_MOST_ONCE).allowed()
                && !rules.whyReceive(subject, "a/b/c").allowed()) {
            throw new AssertionError("all topics are allowed, and one of them isn't");
        }
    }
}
