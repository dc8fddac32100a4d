package io.carillon.peers.publish;

import static io.carillon.session.PublishOutcome.Stored.STORED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.PublishSequence;
import io.carillon.session.PublishOutcome;
import io.carillon.shard.api.DeliveryLoop;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.Receipt;
import io.carillon.shard.api.ShardMessage.Purpose;
import io.carillon.topic.DeliveryLoops;
import io.carillon.topic.FilterListener;
import io.carillon.topic.Subscriber;
import io.carillon.topic.Target;
import io.carillon.topic.Targets;
import io.carillon.topic.TopicTrie;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Two event loops with a member each, of one shared subscription. */
final class LocalSharedMembersTest {
    private static final long SELF = -7;
    private static final long FORMER = -8;
    private static final TopicFilter FILTER = TopicFilter.of("$share/g/t");
    private static final PublishSequence ORIGIN = new PublishSequence(3, 1, false);

    private final TopicTrie trie = new TopicTrie(new DeliveryLoops(2, 1), FilterListener.NONE);
    private final SharedDeduplication sharedDeduplication = new SharedDeduplication();
    private final List<String> got = new ArrayList<>();
    private final List<@Nullable PublishSequence> handedOn = new ArrayList<>();
    private final List<PublishOutcome> answers = new ArrayList<>();
    private final LocalSharedMembers members =
            new LocalSharedMembers(
                    trie,
                    List.<DeliveryLoop>of(
                            new DeduplicatingLoop(this::got, sharedDeduplication),
                            new DeduplicatingLoop(this::got, sharedDeduplication)),
                    Elsewhere::new,
                    sharedDeduplication,
                    SELF);

    private record Member(int deliveryLoop, String clientId) implements Subscriber {
        @Override
        public boolean online() {
            return true;
        }
    }

    /** Gets the messages that have no local member. */
    private final class Elsewhere extends NoPublisher {
        @Override
        public void redispatch(
                Publication publication,
                TopicFilter sharedFilter,
                String leavingClientId,
                Receipt receipt) {
            handedOn.add(publication.sequence());
            receipt.done(STORED);
        }
    }

    private void got(Publication publication, Targets targets, @Nullable Receipt receipt) {
        for (Target[] chunk : targets.chunks()) {
            for (Target target : chunk) {
                got.add(target.subscriber().clientId());
            }
        }
    }

    private Member joins(int deliveryLoop, String clientId) {
        Member member = new Member(deliveryLoop, clientId);
        SubscriptionOptions options = SubscriptionOptions.of(QoS.EXACTLY_ONCE);
        trie.subscribe(member, new Subscription(FILTER, options, 0));
        return member;
    }

    private void give(@Nullable PublishSequence sequence, long start) {
        Message message = Message.of(Topic.of("t"), new byte[1]);
        members.deliver(
                new Publication(
                        message,
                        QoS.EXACTLY_ONCE,
                        false,
                        "p",
                        1,
                        sequence,
                        null,
                        Publication.Source.PUBLISHER),
                new Purpose.Member(FILTER.text(), start),
                answers::add);
    }

    @Test
    void oneGetsItThoughItComesTwice() {
        joins(0, "anna");
        joins(1, "emil");
        give(ORIGIN, SELF);
        give(new PublishSequence(3, 1, true), SELF);
        assertEquals(1, got.size(), got::toString);
        give(new PublishSequence(3, 2, true), SELF);
        assertEquals(2, got.size(), got::toString);
        assertEquals(3, answers.size());
    }

    /** [MQTT-4.8.2-5] */
    @Test
    void aMessageThatOneMemberHadGoesToNoOtherAlthoughItHasLeft() {
        Member anna = joins(0, "anna");
        give(ORIGIN, SELF);
        trie.unsubscribe(anna, FILTER);
        give(new PublishSequence(3, 1, true), SELF);
        joins(1, "emil");
        give(new PublishSequence(3, 1, true), SELF);
        assertEquals(List.of("anna"), got);
        assertEquals(List.of(), handedOn);
        assertEquals(3, answers.size());
    }

    @Test
    void aMessageWithoutALocalMemberIsForwardedOnce() {
        give(ORIGIN, SELF);
        give(new PublishSequence(3, 1, true), SELF);
        joins(1, "emil");
        give(new PublishSequence(3, 1, true), SELF);
        assertEquals(1, handedOn.size());
        assertEquals(List.of(), got);
        assertEquals(3, answers.size());
    }

    /** The node cannot know what its members received before its restart. */
    @Test
    void aMessageForAFormerIncarnationIsDropped() {
        joins(0, "anna");
        give(ORIGIN, FORMER);
        assertEquals(List.of(), got);
        assertEquals(List.of(), handedOn);
        assertEquals(List.of(STORED), answers);
        give(ORIGIN, Purpose.Member.ANY_START);
        assertEquals(List.of("anna"), got);
    }

    @Test
    void unnumberedMessagesAreNotDeduplicated() {
        give(null, Purpose.Member.ANY_START);
        give(null, Purpose.Member.ANY_START);
        assertEquals(2, handedOn.size());
    }
}
