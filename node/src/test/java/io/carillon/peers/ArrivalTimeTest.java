package io.carillon.peers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.peers.PeerMessage.Publishing;
import io.carillon.peers.PeerMessage.Publishings;
import io.carillon.peers.SessionMessage.ToClient;
import io.carillon.shard.api.Publication;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The arrival times of sampled messages between nodes. */
final class ArrivalTimeTest {
    static List<PeerMessage> messages(int arrival) {
        Message message = Message.of(Topic.of("t"), new byte[] {1}).arrived(arrival);
        Publishing one =
                new Publishing(
                        1, 0, new Publication(message, QoS.EXACTLY_ONCE, true, "c"), List.of());
        Publish packet =
                new Publish(message, QoS.AT_LEAST_ONCE, false, false, 1, Publish.NO_IDENTIFIERS, 0);
        return List.of(
                one, new Publishings(List.of(one, one)), new ToClient(1, List.of(packet, packet)));
    }

    @Test
    void theyArriveInTheReceiversClock() throws UnreadableMessage {
        for (PeerMessage sent : messages(7)) {
            PeerMessage read = PeerCodec.decode(PeerCodec.encode(sent, arrival -> arrival - 100));
            assertEquals(sent, read);
            Message message =
                    switch (read) {
                        case Publishing one -> one.publication().message();
                        case Publishings(var all) -> all.getLast().publication().message();
                        default -> ((Publish) ((ToClient) read).packets().getLast()).message();
                    };
            assertEquals(-93, message.arrival());
        }
    }

    @Test
    void theFormatIsUnchangedWithoutAClockOrASample() {
        assertArrayEquals(
                messages(0).stream().map(each -> PeerCodec.encode(each, _ -> 1)).toArray(),
                messages(7).stream().map(PeerCodec::encode).toArray());
    }
}
