package io.carillon.net.publish;

import static io.carillon.session.PublishOutcome.Denied.DENIED;
import static io.carillon.session.PublishOutcome.Stored.STORED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.net.loop.EventLoopDelivery;
import io.carillon.net.loop.LoopMemory;
import io.carillon.session.OutcomeCodes;
import io.carillon.session.PublishOutcome;
import io.carillon.session.PublishOutcome.Dropped;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AckQueueTest implements AckQueue.Sink {
    private final List<String> seen = new ArrayList<>();
    private final AckQueue acks =
            new AckQueue(
                    new EventLoopDelivery(
                            0, new EmbeddedChannel().eventLoop(), 1, new LoopMemory(1, 1, 1)),
                    this,
                    60_000);
    private boolean mqtt3;

    @Override
    public void acknowledge(int packetId, QoS qos, String topic, PublishOutcome result) {
        ReasonCode outcome = OutcomeCodes.mqtt5(result, false);
        seen.add(packetId + " " + outcome.name());
    }

    @Override
    public void overdue() {
        seen.add("overdue");
    }

    @Override
    public boolean resends() {
        return mqtt3;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAClientThatResendsCanBeOvertaken(boolean resends) {
        mqtt3 = resends;
        PendingAck first = new PendingAck(acks, 1, QoS.AT_LEAST_ONCE, "a");
        PendingAck second = new PendingAck(acks, 2, QoS.AT_LEAST_ONCE, "a");
        assertFalse(second.wouldOvertake());
        first.notSent();
        acks.clear();
        assertFalse(first.wouldOvertake());
        assertEquals(resends, second.wouldOvertake());
    }

    @Test
    void aKnownOutcomeWaitsOnlyBehindOneThatIsOpen() {
        acks.answer(1, QoS.AT_LEAST_ONCE, "a", STORED);
        PendingAck stored = new PendingAck(acks, 2, QoS.AT_LEAST_ONCE, "a");
        acks.await(stored);
        acks.answer(3, QoS.AT_LEAST_ONCE, "a", DENIED);
        assertEquals(List.of("1 SUCCESS"), seen);
        stored.done(STORED);
        assertEquals(List.of("1 SUCCESS", "2 SUCCESS", "3 NOT_AUTHORIZED"), seen);
    }

    @Test
    void anOutcomeThatCameWhileTheMessageWasRoutedIsNotLost() {
        PendingAck early = new PendingAck(acks, 1, QoS.AT_LEAST_ONCE, "a");
        early.done(new Dropped("full"));
        acks.await(early);
        assertEquals(List.of("1 QUOTA_EXCEEDED"), seen);
        assertEquals(0, acks.size());
    }
}
