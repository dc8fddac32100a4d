package io.carillon.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.testing.Cost;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever another node says of publications and sessions: it is a message, which is written as it
 * was read, or is refused.
 */
class PeerCodecFuzzTest {

    static Stream<Arguments> messages() {
        return Stream.concat(PeerCodecTest.messages(), ArrivalTimeTest.messages(7).stream())
                .map(each -> Arguments.of((Object) PeerCodec.encode(each, arrival -> arrival)));
    }

    @MethodSource("messages")
    @FuzzTest
    void anyMessage(byte[] data) throws UnreadableMessage {
        Cost.check(data.length, () -> read(data));
    }

    private static void read(byte[] data) throws UnreadableMessage {
        PeerMessage message;
        try {
            message = PeerCodec.decode(data);
        } catch (UnreadableMessage e) {
            return;
        }
        assertEquals(message, PeerCodec.decode(PeerCodec.encode(message)));
    }
}
