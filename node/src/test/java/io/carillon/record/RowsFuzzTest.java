package io.carillon.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.mqtt.codec.ForwardedProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.storage.StorageException;
import io.carillon.testing.Cost;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Any bytes as a stored row are reported as corrupt, or decode to a row that encodes to the same
 * bytes. An input's first byte selects the kind of row.
 */
class RowsFuzzTest {
    private static final int RETAINED = 0;
    private static final int SUBSCRIPTION = 1;
    private static final int SESSION = 2;
    private static final int CHUNK = 3;
    private static final int BLOCK = 4;
    private static final int QUEUE = 5;
    private static final int INBOUND = 6;
    private static final int ORIGIN = 7;
    private static final int BROADCAST = 9;
    private static final int EVICTED = 10;
    private static final int EVICTED_TOTALS = 11;
    private static final int REFUSAL = 12;

    private static final String FILTER = "$share/g/a/#";
    private static final Message MESSAGE =
            new Message(
                    Topic.of("a/\u00e9"),
                    new byte[] {0, -1},
                    MessageProperties.ofChecked(new byte[] {1, 1}),
                    1_700_000_000_000L);

    static Stream<Arguments> rows() {
        Author author = new Author("c", new Principal("ann", Set.of("staff")));
        Subscription subscription =
                new Subscription(
                        TopicFilter.of(FILTER), SubscriptionOptions.of(QoS.EXACTLY_ONCE), 7);
        List<Queued> entries = RowsTest.entries().toList();
        return Stream.concat(
                RowsTest.sessions()
                        .flatMap(
                                each ->
                                        Stream.of(
                                                seed(SESSION, Rows.encode(each)),
                                                seed(
                                                        EVICTED,
                                                        new EvictedRow(each, true, 1, 2, 3, 4)
                                                                .encode()))),
                Stream.of(
                        seed(
                                BROADCAST,
                                new BroadcastRow(
                                                2,
                                                MESSAGE,
                                                QoS.AT_LEAST_ONCE,
                                                false,
                                                false,
                                                null,
                                                Set.of(),
                                                new PinnedMessage(7, 2, 4_096))
                                        .encode()),
                        seed(
                                BROADCAST,
                                new BroadcastRow(
                                                1,
                                                MESSAGE,
                                                QoS.AT_LEAST_ONCE,
                                                true,
                                                true,
                                                "c",
                                                Set.of("a/#"),
                                                null)
                                        .encode()),
                        seed(EVICTED_TOTALS, new EvictedTotals(1, 2, 3, 4, 5, 6).encode()),
                        seed(REFUSAL, new RefusalRow(1, 2, 3, true, List.of()).encode()),
                        seed(
                                REFUSAL,
                                new RefusalRow(
                                                1,
                                                2,
                                                3,
                                                true,
                                                List.of(
                                                        new SelectedMember.InShard(
                                                                "$share/g/a", 3)))
                                        .encode()),
                        seed(
                                RETAINED,
                                Rows.encode(new RetainedRow(MESSAGE, QoS.AT_LEAST_ONCE, author))),
                        seed(SUBSCRIPTION, Rows.encode(subscription)),
                        seed(
                                SUBSCRIPTION,
                                Rows.encode(
                                        new SubscriptionRow(
                                                subscription,
                                                null,
                                                new StreamCursor(
                                                        -7, 5, new long[] {-1, 0, 300}, 2)))),
                        seed(
                                SUBSCRIPTION,
                                Rows.encode(
                                        new SubscriptionRow(
                                                subscription,
                                                ReplayCursor.START
                                                        .completing(
                                                                List.of(
                                                                        new ReplayCursor.Partition(
                                                                                4, 1)))
                                                        .past(MESSAGE.topic(), 16)
                                                        .skipping("a/b")))),
                        seed(
                                CHUNK,
                                ChunkRows.encode(new Chunk(1, 9, entries, new int[] {0, 1, 0, 0}))),
                        seed(
                                CHUNK,
                                ChunkRows.encode(
                                        new Chunk(1, 0, entries, new int[4], Bypass.OPEN))),
                        seed(
                                CHUNK,
                                ChunkRows.encode(
                                        new Chunk(
                                                1,
                                                0,
                                                entries,
                                                new int[4],
                                                Bypass.EXCEPT_STATUSES))),
                        seed(BLOCK, ChunkRows.encode(List.of(MESSAGE, MESSAGE))),
                        seed(BLOCK, ChunkRows.encode(List.of(describedMessage()))),
                        seed(
                                QUEUE,
                                ChunkRows.encode(
                                        new QueueState(
                                                9,
                                                new long[0],
                                                new long[0],
                                                new WithheldState(2, 40, 3, 8, 1, Map.of(3L, 4)),
                                                ExpiryMark.of(5, 9_000).plus(9, 1),
                                                29_000_000))),
                        seed(
                                QUEUE,
                                ChunkRows.encode(
                                        new QueueState(5, new long[] {7, 9}, new long[] {6, 7}))),
                        seed(
                                INBOUND,
                                Rows.encode(
                                        new InboundRow(
                                                3, List.of(new SelectedMember.OnNode("f", -1))))),
                        seed(
                                ORIGIN,
                                Rows.encode(new DeduplicationRow(new TakenNumbers(9, 5), 1_000)))));
    }

    private static Message describedMessage() {
        ForwardedProperties properties =
                new ForwardedProperties(
                        true, "text/plain", "a/b", new byte[] {0, 1}, UserProperties.of("a", "b"));
        return new Message(Topic.of("a"), new byte[0], properties.encode(), Message.NEVER);
    }

    private static Arguments seed(int kind, byte[] row) {
        byte[] seed = new byte[row.length + 1];
        seed[0] = (byte) kind;
        System.arraycopy(row, 0, seed, 1, row.length);
        return Arguments.of((Object) seed);
    }

    @MethodSource("rows")
    @FuzzTest
    void anyRow(byte[] data) {
        if (data.length > 0) {
            byte[] row = Arrays.copyOfRange(data, 1, data.length);
            Cost.check(data.length, () -> read(data[0], row));
        }
    }

    private static void read(int kind, byte[] row) {
        switch (kind) {
            case RETAINED -> same(row, Rows::decodeRetained, Rows::encode);
            case SUBSCRIPTION ->
                    same(row, bytes -> Rows.decodeSubscriptionRow(FILTER, bytes), Rows::encode);
            case SESSION -> same(row, bytes -> Rows.decodeSession(7, bytes), Rows::encode);
            case CHUNK -> chunkAndBypass(row);
            case BLOCK -> block(row);
            case QUEUE -> sameBytes(row, ChunkRows::decodeState, ChunkRows::encode);
            case INBOUND -> same(row, Rows::decodeInbound, Rows::encode);
            case ORIGIN -> same(row, Rows::decodeOrigin, Rows::encode);
            case BROADCAST -> same(row, BroadcastRow::decode, BroadcastRow::encode);
            case EVICTED -> same(row, EvictedRow::decode, EvictedRow::encode);
            case EVICTED_TOTALS -> same(row, EvictedTotals::decode, EvictedTotals::encode);
            case REFUSAL -> same(row, RefusalRow::decode, RefusalRow::encode);
            default -> same(row, Rows::decodeTotals, Rows::encode);
        }
    }

    private static <T> void same(
            byte[] row, Function<byte[], T> decode, Function<T, byte[]> encode) {
        T read = readable(row, decode);
        if (read != null) {
            assertEquals(read, decode.apply(encode.apply(read)));
        }
    }

    /** Compares encodings, for rows with arrays, which have no value equality. */
    private static <T> void sameBytes(
            byte[] row, Function<byte[], T> decode, Function<T, byte[]> encode) {
        T read = readable(row, decode);
        if (read != null) {
            byte[] written = encode.apply(read);
            assertArrayEquals(written, encode.apply(decode.apply(written)));
        }
    }

    private static <T> T readable(byte[] row, Function<byte[], T> decode) {
        try {
            return decode.apply(row);
        } catch (StorageException e) {
            assertNotNull(e.getMessage());
            return null;
        }
    }

    private static void block(byte[] row) {
        same(row, ChunkRows::decodeBlock, ChunkRows::encode);
        List<Message> read = readable(row, ChunkRows::decodeBlock);
        for (Message each : read == null ? List.<Message>of() : read) {
            assertArrayEquals(each.topic().name().getBytes(UTF_8), each.topic().utf8());
            assertNotNull(ForwardedProperties.of(each.properties())); // as the admin API does
        }
    }

    private static void chunkAndBypass(byte[] row) {
        sameBytes(row, RowsFuzzTest::chunk, ChunkRows::encode);
        // A queue is loaded from the bypass alone, so it is read even if the entries are corrupt.
        Bypass bypass = readable(row, ChunkRows::decodeBypass);
        Chunk read = readable(row, RowsFuzzTest::chunk);
        if (read != null) {
            assertNotNull(bypass);
            Chunk whole = new Chunk(1, 0, read.entries(), read.numbers(), bypass);
            assertEquals(bypass, ChunkRows.decodeBypass(ChunkRows.encode(whole)));
        }
    }

    /** Decodes a chunk with all its messages, or returns null if it has none. */
    private static Chunk chunk(byte[] row) {
        List<Queued> entries = ChunkRows.decode(7, row, _ -> List.of(MESSAGE, MESSAGE));
        return entries.isEmpty() ? null : new Chunk(1, 0, entries, new int[entries.size()]);
    }
}
