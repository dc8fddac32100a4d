package io.carillon.peers;

import static io.carillon.mqtt.packet.QoS.AT_LEAST_ONCE;
import static io.carillon.mqtt.packet.QoS.EXACTLY_ONCE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.session.NotSent;
import io.carillon.session.SessionCommand;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NotSentPacketsTest {
    @ParameterizedTest
    @EnumSource
    void eachCauseReachesAnotherNode(NotSent.Cause cause) throws UnreadableMessage {
        NotSent command = new NotSent(List.of(new NotSent.Item(7, AT_LEAST_ONCE, false, cause)));
        var read =
                (SessionMessage.Command)
                        PeerCodec.decode(PeerCodec.encode(new SessionMessage.Command(1, command)));
        assertEquals(
                command, NotSentPackets.decode((SessionCommand.Packets) read.command()).getLast());
    }

    @Test
    void thePreviousReleaseReadsAndWritesTheSamePackets() {
        NotSent.Item denied =
                new NotSent.Item(1, EXACTLY_ONCE, false, NotSent.Cause.NOT_AUTHORIZED);
        Packet marked = new Pubrec(1, ReasonCode.QUOTA_EXCEEDED, "\0", UserProperties.NONE);
        Packet plain = new Puback(2, ReasonCode.QUOTA_EXCEEDED);
        assertEquals(marked, NotSentPackets.encode(denied));

        assertEquals(
                List.of(new SessionCommand.Packets(List.of(plain)), new NotSent(List.of(denied))),
                NotSentPackets.decode(new SessionCommand.Packets(List.of(marked, plain))));
    }
}
