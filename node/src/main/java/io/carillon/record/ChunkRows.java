package io.carillon.record;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The storage format of queues: chunks, the message blocks that they share, and a session's
 * progress. Consecutive messages with the same topic store it once.
 */
public final class ChunkRows {
    private static final int RETAIN = 4;
    private static final int SHARED = 8;
    private static final int IDENTIFIERS = 16;
    private static final int HOLDS_MESSAGE = 32;

    // Earlier releases ignore these two flags, and never set them.
    private static final int QOS0_PASSES = 64;
    private static final int STATUS_PASSES = 128;

    /**
     * Both flags are otherwise never set like this. Earlier releases read it as {@link
     * Bypass#CLOSED}.
     */
    private static final int RETAINED_WILL = STATUS_PASSES;

    private ChunkRows() {}

    public static byte[] encode(Chunk chunk) {
        long bytes = 0;
        int inside = 0;
        for (int i = 0; i < chunk.numbers().length; i++) {
            int size = chunk.entries().get(i).bytes();
            bytes += size;
            inside += chunk.numbers()[i] == 0 ? 8 + size : 0;
        }
        FieldWriter row = RowFormat.begin(32 + 4 * chunk.entries().size() + inside);
        row.putNumber(chunk.entries().size());
        row.putNumber(chunk.entries().getFirst().bytesBefore());
        row.putNumber(bytes);
        row.putNumber(chunk.block());
        Topic topic = null;
        for (int i = 0; i < chunk.numbers().length; i++) {
            topic = put(row, chunk.entries().get(i), chunk.numbers()[i], chunk.bypass(), topic);
        }
        return row.toBytes();
    }

    private static @Nullable Topic put(
            FieldWriter row, Queued queued, int number, Bypass bypass, @Nullable Topic before) {
        Message inside = number == 0 ? queued.message() : null;
        int[] identifiers = queued.subscriptionIdentifiers();
        row.putByte(
                queued.qos().level()
                        | (queued.retain() ? RETAIN : 0)
                        | (queued.sharedFilter() != null ? SHARED : 0)
                        | (identifiers.length > 0 ? IDENTIFIERS : 0)
                        | (inside != null ? HOLDS_MESSAGE : 0)
                        | (queued.retainedWill() ? RETAINED_WILL : flags(bypass)));
        if (identifiers.length > 0) {
            row.putNumber(identifiers.length);
            for (int identifier : identifiers) {
                row.putNumber(identifier);
            }
        }
        if (queued.sharedFilter() != null) {
            row.putText(queued.sharedFilter());
        }
        if (inside == null) {
            row.putNumber(number);
            return before;
        }
        MessageFields.put(row, inside, before);
        return inside.topic();
    }

    private static int flags(Bypass bypass) {
        return (bypass != Bypass.CLOSED ? QOS0_PASSES : 0)
                | (bypass == Bypass.OPEN ? STATUS_PASSES : 0);
    }

    public static ChunkHead decodeHead(byte[] value) {
        return head(RowFormat.open(value));
    }

    public static Bypass decodeBypass(byte[] chunk) {
        FieldReader row = RowFormat.open(chunk);
        head(row);
        int flags = row.getByte();
        if ((flags & QOS0_PASSES) == 0) {
            return Bypass.CLOSED;
        }
        return (flags & STATUS_PASSES) == 0 ? Bypass.EXCEPT_STATUSES : Bypass.OPEN;
    }

    public static byte[] withBlock(byte[] chunk, long block) {
        FieldReader row = RowFormat.open(chunk);
        ChunkHead head = head(row);
        return RowFormat.begin(chunk.length + 10)
                .putNumber(head.count())
                .putNumber(head.bytesBefore())
                .putNumber(head.bytes())
                .putNumber(block)
                .putRest(row.getRest())
                .toBytes();
    }

    private static ChunkHead head(FieldReader row) {
        int count = row.getCount();
        if (count == 0) {
            throw RowFormat.damaged();
        }
        return new ChunkHead(
                count,
                row.getNumber(0, Long.MAX_VALUE),
                row.getNumber(0, Long.MAX_VALUE),
                row.getNumber());
    }

    /**
     * Decodes the entries of a chunk.
     *
     * @param blocks loads the messages of a block by its number
     */
    public static List<Queued> decode(
            long firstSeq, byte[] value, LongFunction<List<Message>> blocks) {
        return RowFormat.read(value, row -> entries(firstSeq, row, blocks));
    }

    private static List<Queued> entries(
            long firstSeq, FieldReader row, LongFunction<List<Message>> blocks) {
        ChunkHead head = head(row);
        List<Queued> entries = new ArrayList<>(head.count());
        List<Message> block = head.block() == 0 ? List.of() : blocks.apply(head.block());
        long bytesBefore = head.bytesBefore();
        Topic topic = null;
        for (int i = 0; i < head.count(); i++) {
            int flags = row.getByte();
            int[] identifiers =
                    (flags & IDENTIFIERS) == 0 ? Publish.NO_IDENTIFIERS : identifiers(row);
            String sharedFilter = (flags & SHARED) == 0 ? null : row.getText();
            Message message;
            if ((flags & HOLDS_MESSAGE) == 0) {
                message = block.get(row.getInt(1, block.size()) - 1);
            } else {
                message = MessageFields.get(row, topic);
                topic = message.topic();
            }
            Queued queued =
                    new Queued(
                            firstSeq + i,
                            QoS.of(flags & 3),
                            (flags & RETAIN) != 0,
                            identifiers,
                            sharedFilter,
                            message,
                            bytesBefore,
                            (flags & (QOS0_PASSES | STATUS_PASSES)) == RETAINED_WILL);
            entries.add(queued);
            bytesBefore += queued.bytes();
        }
        return entries;
    }

    private static int[] identifiers(FieldReader row) {
        int[] identifiers = new int[row.getCount()];
        for (int i = 0; i < identifiers.length; i++) {
            identifiers[i] = row.getInt(0, Subscription.IDENTIFIER_MAX);
        }
        return identifiers;
    }

    public static byte[] encode(List<Message> block) {
        int bytes = 8;
        for (Message message : block) {
            bytes += 8 + message.bytes();
        }
        FieldWriter row = RowFormat.begin(bytes);
        row.putNumber(block.size());
        Topic topic = null;
        for (Message message : block) {
            MessageFields.put(row, message, topic);
            topic = message.topic();
        }
        return row.toBytes();
    }

    public static List<Message> decodeBlock(byte[] value) {
        return RowFormat.read(value, ChunkRows::block);
    }

    private static List<Message> block(FieldReader row) {
        int count = row.getCount();
        List<Message> block = new ArrayList<>(count);
        Topic topic = null;
        for (int i = 0; i < count; i++) {
            Message message = MessageFields.get(row, topic);
            topic = message.topic();
            block.add(message);
        }
        return block;
    }

    public static byte[] encode(QueueState state) {
        int numbers = 3 + state.doneBeyond().length + state.released().length;
        FieldWriter row = RowFormat.begin(10 * numbers);
        row.putNumber(state.head());
        put(row, state.doneBeyond());
        put(row, state.released());
        if (state.withheld() != null || state.expiry() != null || state.activeMinute() != 0) {
            Objects.requireNonNullElse(state.withheld(), WithheldState.NONE).putTo(row);
        }
        if (state.expiry() != null) {
            state.expiry().putTo(row);
        }
        if (state.activeMinute() != 0) {
            row.putNumber(state.activeMinute());
        }
        return row.toBytes();
    }

    private static void put(FieldWriter row, long[] places) {
        row.putNumber(places.length);
        for (long place : places) {
            row.putNumber(place);
        }
    }

    public static QueueState decodeState(byte[] value) {
        FieldReader row = RowFormat.open(value);
        long head = row.getNumber(0, Long.MAX_VALUE);
        long[] doneBeyond = ranges(row);
        long[] released = ranges(row);
        WithheldState withheld = row.atEnd() ? null : WithheldState.from(row);
        // A single number is the time of activity. Otherwise an expiry mark comes first.
        long next = row.atEnd() ? 0 : row.getNumber(0, Long.MAX_VALUE);
        if (row.atEnd()) {
            return new QueueState(head, doneBeyond, released, withheld, null, next);
        }
        ExpiryMark expiry = ExpiryMark.from(next, row);
        return new QueueState(
                head,
                doneBeyond,
                released,
                withheld,
                expiry,
                row.atEnd() ? 0 : row.getNumber(0, Long.MAX_VALUE));
    }

    /** Ascending, disjoint ranges, as pairs of queue positions. */
    private static long[] ranges(FieldReader row) {
        long[] places = new long[row.getCount()];
        long least = 0;
        for (int i = 0; i < places.length; i++) {
            places[i] = row.getNumber(least, Long.MAX_VALUE);
            least = places[i];
        }
        if (places.length % 2 != 0) {
            throw RowFormat.damaged();
        }
        return places;
    }
}
