package io.carillon.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.carillon.mqtt.packet.StreamPosition;
import io.carillon.stream.partition.PartitionCodec;
import io.carillon.stream.partition.PartitionId;
import io.carillon.stream.partition.PartitionRequest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Pins the formats that a stream with added partitions stores and sends. Later releases must
 * understand them.
 */
final class GrowthFormatsTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final StreamId ID = new StreamId("s", 3, 2, false, 0);
    private static final String ID_BYTES = "01730302";
    private static final StreamLayout LAYOUT =
            StreamLayout.initial(ID)
                    .growingTo(4)
                    .growingTo(9)
                    .routedBy(4)
                    .fencedAt(4)
                    .sealedAt(List.of(5L, 6L))
                    .reopened(2)
                    .sealedAt(List.of(7L, 8L));

    @Test
    void theLayoutRowIsFixed() {
        String row = ID_BYTES + "03020409" + "0104" + "010708" + "010506" + "01";
        assertEquals(row, HEX.formatHex(LAYOUT.encode()));
        assertEquals(LAYOUT, StreamLayout.decode(HEX.parseHex(row)));
    }

    @Test
    void aTruncatedLayoutRowIsRejected() {
        byte[] row = LAYOUT.encode();
        for (int length = 0; length < row.length; length++) {
            byte[] part = Arrays.copyOf(row, length);
            assertThrows(IllegalStateException.class, () -> StreamLayout.decode(part));
        }
    }

    @Test
    void theRequestForAnAddedPartitionsEndIsFixed() {
        PartitionCodec.Call call =
                new PartitionCodec.Call(new PartitionId(ID, 8), new PartitionRequest.End());
        String request = ID_BYTES + "08" + "15";
        assertEquals(request, HEX.formatHex(PartitionCodec.encode(call)));
        assertEquals(call, PartitionCodec.decodeCall(HEX.parseHex(request)));
    }

    @Test
    void aDeletedStreamKeepsItsOriginalCount() {
        StreamPosition end = new StreamPosition(ID.key(), new long[] {1, 2, 3, 4});
        for (int origins : new int[] {2, 4}) {
            DeletedStream decoded =
                    DeletedStream.decode(
                            new DeletedStream(end, RecentTopics.NONE, origins).encode());
            assertEquals(end, decoded.position());
            assertEquals(origins, decoded.origins());
        }
    }
}
