package io.carillon.api.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.v1.Message;
import io.carillon.api.v1.SubscribeEvent;
import io.carillon.api.v1.TopicUpdates;
import org.junit.jupiter.api.Test;

final class LastValuesTest {
    private final LastValues values = new LastValues(true);

    @Test
    void keepsTheLastMessageOfEachTopic() throws Refused {
        values.add(event("a", "1"), 0);
        values.add(event("b", "x".repeat(5_000)), 0);
        values.add(event("a", "2"), 0);
        TopicUpdates updates = values.drain();
        assertEquals("2", updates.getTopics(0).getLast().getPayload().toStringUtf8());
        assertEquals(2, updates.getTopics(0).getMessages());
        assertEquals(1_024, updates.getTopics(1).getLast().getPayload().size());
        assertEquals(TopicUpdates.getDefaultInstance(), values.drain());
    }

    @Test
    void omitsPayloadsUnlessRequested() throws Refused {
        LastValues bare = new LastValues(false);
        bare.add(event("a", "secret"), 0);
        assertEquals(ByteString.EMPTY, bare.drain().getTopics(0).getLast().getPayload());
    }

    @Test
    void countsWhatDoesNotFitAndEndsUnderHeavyTraffic() throws Refused {
        for (int i = 0; i < 30_000; i++) {
            values.add(event("t" + i, ""), 0);
        }
        assertEquals(30_000 - LastValues.TOPICS_MAX, values.drain().getDropped());
        assertEquals(
                Code.RESOURCE_EXHAUSTED,
                assertThrows(Refused.class, () -> values.add(event("a", ""), 0)).code());
    }

    private static SubscribeEvent event(String topic, String payload) {
        return SubscribeEvent.newBuilder()
                .setMessage(
                        Message.newBuilder()
                                .setTopic(topic)
                                .setPayload(ByteString.copyFromUtf8(payload)))
                .build();
    }
}
