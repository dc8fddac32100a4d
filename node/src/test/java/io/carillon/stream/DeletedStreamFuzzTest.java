package io.carillon.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.StreamPosition;
import io.carillon.testing.Cost;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** A deleted stream's row is rejected, or survives a round trip. */
final class DeletedStreamFuzzTest {

    static Stream<byte[]> inputs() {
        return Stream.of(
                new DeletedStream(StreamPosition.parse("p.1f.z.-1"), RecentTopics.NONE, 1).encode(),
                "\5p.1.9\1\2\7\1\1a\3\6\1".getBytes(UTF_8));
    }

    @MethodSource("inputs")
    @FuzzTest
    void anyRow(byte[] data) {
        Cost.check(data.length, () -> check(data));
    }

    private static void check(byte[] data) {
        DeletedStream row;
        try {
            row = DeletedStream.decode(data);
        } catch (IllegalStateException | InvalidTopic _) {
            return;
        }
        DeletedStream again = DeletedStream.decode(row.encode());
        assertEquals(row.position(), again.position());
        assertEquals(ByteBuffer.wrap(row.encode()), ByteBuffer.wrap(again.encode()));
    }
}
