package io.carillon.shard.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.RowFormat;
import io.carillon.storage.StorageException;
import io.carillon.stream.StreamEntry;
import io.carillon.stream.StreamId;
import io.carillon.stream.partition.EntryFields;
import io.carillon.stream.partition.PartitionCodec;
import io.carillon.stream.partition.PartitionCodec.Call;
import io.carillon.stream.partition.PartitionId;
import io.carillon.stream.partition.PartitionRequest;
import io.carillon.stream.partition.PartitionResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Any bytes are either decoded or rejected with the documented exception. */
class StreamFormatsFuzzTest {

    private static final PartitionId PARTITION =
            new PartitionId(new StreamId("s", 3, 4, false, 0), 2);
    private static final TopicFilter FILTER = TopicFilter.of("a/#");
    private static final StreamEntry ENTRY =
            new StreamEntry(
                    2,
                    5,
                    6,
                    Message.of(Topic.of("a"), new byte[] {1}),
                    QoS.EXACTLY_ONCE,
                    true,
                    "c",
                    null);
    private static final Map<PartitionRequest, PartitionResponse> EXCHANGES =
            Map.of(
                    new PartitionRequest.Read(FILTER, -1, 2, 3, true, 4, 5, false),
                    new PartitionResponse.Slice(List.of(ENTRY, ENTRY), 1, 2, 3, true),
                    new PartitionRequest.End(),
                    new PartitionResponse.Offset(7),
                    new PartitionRequest.Seek(1),
                    new PartitionResponse.Offset(2),
                    new PartitionRequest.Poll(-1),
                    new PartitionResponse.Changes(1, 2, Set.of("a"), true),
                    new PartitionRequest.Erase(FILTER, 1, 2, true),
                    new PartitionResponse.Erased(1, 2, 3),
                    new PartitionRequest.Measure(1),
                    new PartitionResponse.Usage(1, List.of(new PartitionResponse.Run(2, 3, 4))),
                    new PartitionRequest.Trim(1, true),
                    new PartitionResponse.Offset(3));

    @Test
    void requestsAndResponsesSurviveEncoding() {
        EXCHANGES.forEach(
                (request, response) -> {
                    Call call = new Call(PARTITION, request);
                    assertEquals(call, PartitionCodec.decodeCall(PartitionCodec.encode(call)));
                    assertEquals(
                            response,
                            PartitionCodec.decodeResponse(call, PartitionCodec.encode(response)));
                });
    }

    @Test
    void oneEntryIsDecodedWithTheFieldsThatItSharesWithEarlierOnes() {
        List<StreamEntry> chunk = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            chunk.add(
                    new StreamEntry(
                            2,
                            2L * i,
                            9L * i,
                            Message.of(Topic.of("t" + i / 3), new byte[i]),
                            QoS.of(i % 3),
                            i % 2 == 0,
                            i < 2 ? null : "c" + i / 4,
                            i < 7 ? null : "u"));
        }
        byte[] row = EntryFields.put(RowFormat.begin(0), chunk).toBytes();
        for (StreamEntry entry : chunk) {
            assertEquals(List.of(entry), PartitionLog.decodeOnly(row, 2, entry.offset()));
            assertEquals(List.of(), PartitionLog.decodeOnly(row, 2, entry.offset() + 1));
        }
    }

    static Stream<Arguments> samples() {
        List<byte[]> all = new ArrayList<>();
        all.add(new Checkpoint(PARTITION).encode());
        all.add(EntryFields.put(RowFormat.begin(0), List.of(ENTRY)).toBytes());
        EXCHANGES.forEach(
                (request, response) -> {
                    all.add(PartitionCodec.encode(new Call(PARTITION, request)));
                    all.add(PartitionCodec.encode(response));
                });
        return all.stream().map(bytes -> Arguments.of((Object) bytes));
    }

    @MethodSource("samples")
    @FuzzTest
    void anyBytes(byte[] bytes) {
        decode(StorageException.class, () -> Checkpoint.decode(bytes));
        decode(StorageException.class, () -> Offsets.decode(bytes));
        decode(StorageException.class, () -> TopicCount.decode(bytes));
        decode(StorageException.class, () -> PartitionLog.decode(bytes, 0));
        decode(StorageException.class, () -> PartitionLog.decodeOnly(bytes, 0, ENTRY.offset()));
        decode(IllegalArgumentException.class, () -> PartitionCodec.decodeCall(bytes));
        for (PartitionRequest request : EXCHANGES.keySet()) {
            decode(
                    IllegalArgumentException.class,
                    () -> PartitionCodec.decodeResponse(new Call(PARTITION, request), bytes));
        }
    }

    private static void decode(Class<?> rejection, Supplier<Object> decoder) {
        try {
            assertNotNull(decoder.get());
        } catch (RuntimeException e) {
            if (!rejection.isInstance(e)) {
                throw e;
            }
        }
    }
}
