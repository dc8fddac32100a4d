package io.carillon.shard.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.budget.Allowance;
import io.carillon.budget.BudgetReport;
import io.carillon.budget.Debt;
import io.carillon.budget.Headroom;
import io.carillon.budget.ShardUsage;
import io.carillon.budget.Volume;
import io.carillon.config.listener.TopicPrefix;
import io.carillon.config.schema.InvalidValue;
import io.carillon.mqtt.packet.DelayedTopic;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.SparkplugTopics;
import io.carillon.mqtt.packet.Tenant;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.AccessPeriod;
import io.carillon.record.Author;
import io.carillon.record.FormerFilters;
import io.carillon.record.JobFailures;
import io.carillon.record.LoanRow;
import io.carillon.record.PendingMessage;
import io.carillon.record.PresenceRow;
import io.carillon.record.Principal;
import io.carillon.record.QueueGap;
import io.carillon.record.RuleOutboxRow;
import io.carillon.shard.api.JobReport;
import io.carillon.storage.StorageException;
import io.carillon.testing.Cost;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Topics, IDs and rows of the opt-in features are rejected, or survive a round trip. */
class FeatureFormatsFuzzTest {
    /** Keeps full names below the longest topic, even if each level is a placeholder. */
    private static final int TENANT_CHARACTERS_MAX = 1_000;

    static Stream<byte[]> inputs() {
        Message message = Message.of(Topic.of("a/b"), new byte[] {1});
        return Stream.of(
                "$delayed/15/a/b".getBytes(UTF_8),
                "$delayed/99999999999/$".getBytes(UTF_8),
                new DelayedId(7, -1).toString().getBytes(UTF_8),
                "1.5".getBytes(UTF_8),
                "999999999999999999.9".getBytes(UTF_8),
                new LoanRow("c", 5).encode(),
                new RuleOutboxRow("$sink/r/0", 1, 2, 3).encode(),
                new QueueGap(1, 2, 3).encode(),
                new FormerFilters(Map.of("a/#", List.of(new AccessPeriod("a/b", 1, 2)))).encode(),
                new JobFailures(1, 2, true, "why").encode(),
                new BudgetReport(
                                new Volume(
                                        1,
                                        2,
                                        3,
                                        true,
                                        new Allowance(false, 4),
                                        new Headroom(new Allowance(true, 5), 6, 7)),
                                List.of(
                                        new ShardUsage(
                                                4,
                                                5,
                                                9,
                                                10,
                                                List.of(new Debt(Debt.Kind.STREAM, 6, 1, 7, -8)),
                                                List.of(new Debt(Debt.Kind.QUEUE, 0, 2, 3, 0)))))
                        .encode(),
                new PresenceRow("c", null, "10.0.0.1:5", 1, 2, 3).encode(),
                "spBv1.0/g/DBIRTH/e/d".getBytes(UTF_8),
                "$sparkplug/certificates/".getBytes(UTF_8),
                "$tenant/a:b".getBytes(UTF_8),
                "$tenant/t/a%3A%25\":spBv1.0/g/NBIRTH/e".getBytes(UTF_8),
                "$tenant/${username}/x${clientid}/${attr.a}y:b".getBytes(UTF_8),
                "$tenant/a:$stream/s/$SYS/presence/c".getBytes(UTF_8),
                "$tenant/a:$delayed/5/$b".getBytes(UTF_8),
                "$tenant/a:$delayed/5/a/b".getBytes(UTF_8),
                "$tenant/a:$SYS/#".getBytes(UTF_8),
                "$tenant/a:$stream/s".getBytes(UTF_8),
                "$tenant/+:b".getBytes(UTF_8),
                new PendingMessage(
                                "ann",
                                -5,
                                message,
                                QoS.EXACTLY_ONCE,
                                true,
                                new Author("c", Principal.user("ann")))
                        .encode());
    }

    @MethodSource("inputs")
    @FuzzTest
    void anyInput(byte[] data) {
        Cost.check(
                data.length,
                () -> {
                    text(new String(data, UTF_8));
                    row(data, LoanRow::decode, LoanRow::encode);
                    row(data, RuleOutboxRow::decode, RuleOutboxRow::encode);
                    row(data, QueueGap::decode, QueueGap::encode);
                    row(data, FormerFilters::decode, FormerFilters::encode);
                    row(data, JobFailures::decode, JobFailures::encode);
                    report(data);
                    row(data, PresenceRow::decode, PresenceRow::encode);
                    row(data, PendingMessage::decode, PendingMessage::encode);
                });
    }

    private static void report(byte[] data) {
        BudgetReport report;
        try {
            report = BudgetReport.decode(data);
        } catch (IllegalArgumentException e) {
            assertEquals("corrupt budget report", e.getMessage());
            return;
        }
        assertEquals(report, BudgetReport.decode(report.encode()));
    }

    private static void text(String text) {
        long delay = JobReport.delayMillis(text).orElse(0);
        assertTrue(delay >= 0 && delay <= 86_400_000, text);
        if (Tenant.reserves(text)) {
            fullClientId(text);
        } else {
            assertEquals(3, PresenceEvent.topic(text).levels().length);
            assertFalse(PresenceEvent.topic(text).hasControlCharacter());
        }
        DelayedId id = DelayedId.parse(text);
        if (id != null) {
            assertEquals(text, id.toString());
        }
        Topic topic;
        try {
            topic = Topic.of(text);
        } catch (InvalidTopic _) {
            return;
        }
        Topic certificate = SparkplugTopics.certificateOf(topic);
        if (certificate != null) {
            assertEquals(topic, SparkplugTopics.originalOf(certificate));
        }
        assertNotEquals(topic, SparkplugTopics.originalOf(topic));
        DelayedTopic delayed = DelayedTopic.parse(topic);
        if (delayed != null) {
            assertFalse(delayed.target().isReserved());
            assertEquals(
                    delayed,
                    DelayedTopic.parse(
                            Topic.of("$delayed/" + delayed.seconds() + "/" + delayed.target())));
        }
    }

    /**
     * Only the broker assigns such an ID, and only with a valid prefix. The part before the colon
     * is the listener's prefix, and the rest is each name that the client uses.
     */
    private static void fullClientId(String text) {
        Tenant named = Tenant.ofClient(text);
        String own = Tenant.ownClientId(text);
        if (named == null || own.isEmpty() || text.length() > TENANT_CHARACTERS_MAX) {
            return;
        }
        TopicPrefix prefix;
        Tenant tenant;
        try {
            prefix = TopicPrefix.parse(named.prefix());
            tenant = prefix.tenantOf(own, own, Map.of("a", own));
        } catch (InvalidValue _) {
            return;
        }
        String id = tenant.fullClientId(own);
        assertEquals(tenant, Tenant.ofClient(id));
        assertEquals(own, Tenant.ownClientId(id));
        assertEquals(3 + prefix.levels().size(), PresenceEvent.topic(id).levels().length);
        presence(tenant, own);
        names(tenant, own);
    }

    private static void presence(Tenant tenant, String own) {
        Message full = connected(tenant.fullClientId(own));
        assertFalse(full.topic().hasControlCharacter());
        assertNotNull(tenant.own(full.topic()));
        // A client whose own ID is reserved has no event without a tenant to compare with.
        if (!Tenant.reserves(own)) {
            assertArrayEquals(
                    connected(own).payload(),
                    PresenceEvent.withoutIdPrefix(full, tenant.fullClientId("")).payload());
        }
    }

    private static Message connected(String clientId) {
        PresenceRow row = new PresenceRow(clientId, null, "10.0.0.1:5", 1, 2, 3);
        return PresenceEvent.of(row, null, 0).message();
    }

    private static void names(Tenant tenant, String own) {
        assertEquals(own, tenant.ownName(tenant.fullName(own)));
        assertNotNull(tenant.ownName(tenant.fullPattern(own)));
        Tenant neighbor = new Tenant(tenant.name() + "x/");
        assertNull(neighbor.ownName(tenant.fullName(own)));
        assertNull(neighbor.ownName(tenant.fullPattern(own)));
        String shorter = tenant.ownName(own);
        if (shorter != null) {
            assertEquals(own, tenant.fullName(shorter));
        }
        Topic topic;
        try {
            topic = Topic.of(own);
        } catch (InvalidTopic _) {
            return;
        }
        Topic certificate = SparkplugTopics.certificateOf(topic);
        assertEquals(
                certificate == null ? null : tenant.full(certificate),
                SparkplugTopics.certificateOf(tenant.full(topic), tenant.fullClientId("c")));
    }

    private static <T> void row(
            byte[] data, Function<byte[], T> decode, Function<T, byte[]> encode) {
        T row;
        try {
            row = decode.apply(data);
        } catch (StorageException _) {
            return;
        }
        assertEquals(row, decode.apply(encode.apply(row)));
    }
}
