package io.carillon.stream.partition;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.record.MessageFields;
import io.carillon.stream.StreamEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Encodes entries of one partition, for rows and between nodes. Each omits what it shares with the
 * one before.
 */
public final class EntryFields {

    private static final int QOS = 3;
    private static final int RETAIN = 4;
    private static final int SAME_PUBLISHER = 8;

    private EntryFields() {}

    public static FieldWriter put(FieldWriter out, List<StreamEntry> entries) {
        out.putNumber(entries.size());
        StreamEntry before = null;
        for (StreamEntry entry : entries) {
            boolean same =
                    before != null
                            && Objects.equals(before.clientId(), entry.clientId())
                            && Objects.equals(before.user(), entry.user());
            out.putByte(
                            entry.qos().level()
                                    | (entry.retain() ? RETAIN : 0)
                                    | (same ? SAME_PUBLISHER : 0))
                    .putNumber(entry.offset() - (before == null ? 0 : before.offset()))
                    .putNumber(
                            entry.arrivalMillis() - (before == null ? 0 : before.arrivalMillis()));
            if (!same) {
                out.putOptionalText(entry.clientId()).putOptionalText(entry.user());
            }
            MessageFields.put(
                    out, entry.message(), before == null ? null : before.message().topic());
            before = entry;
        }
        return out;
    }

    /** Decodes only the entry with that offset, if there is one. */
    public static List<StreamEntry> getOnly(FieldReader in, int partition, long wanted) {
        long offset = 0;
        long millis = 0;
        int publisherAt = 0;
        int topicAt = 0;
        for (int left = in.getCount(); left > 0; left--) {
            int flags = in.getByte();
            offset += in.getNumber();
            millis += in.getNumber();
            if ((flags & SAME_PUBLISHER) == 0) {
                publisherAt = in.position();
                skipOptionalText(in);
                skipOptionalText(in);
            }
            int messageAt = in.position();
            topicAt = MessageFields.skip(in) ? messageAt : topicAt;
            if (offset == wanted) {
                Message named = MessageFields.get(in.at(topicAt), null);
                FieldReader publisher = in.at(publisherAt);
                return List.of(
                        new StreamEntry(
                                partition,
                                offset,
                                millis,
                                topicAt == messageAt
                                        ? named
                                        : MessageFields.get(in.at(messageAt), named.topic()),
                                QoS.of(flags & QOS),
                                (flags & RETAIN) != 0,
                                publisher.getOptionalText(),
                                publisher.getOptionalText()));
            }
        }
        return List.of();
    }

    private static void skipOptionalText(FieldReader in) {
        if (in.getFlag()) {
            in.skipBytes();
        }
    }

    public static List<StreamEntry> get(FieldReader in, int partition) {
        int count = in.getCount();
        List<StreamEntry> entries = new ArrayList<>(count);
        StreamEntry before = null;
        for (int i = 0; i < count; i++) {
            int flags = in.getByte();
            long offset = in.getNumber() + (before == null ? 0 : before.offset());
            long millis = in.getNumber() + (before == null ? 0 : before.arrivalMillis());
            StreamEntry same = (flags & SAME_PUBLISHER) == 0 ? null : before;
            String clientId = same == null ? in.getOptionalText() : same.clientId();
            String user = same == null ? in.getOptionalText() : same.user();
            Message message =
                    MessageFields.get(in, before == null ? null : before.message().topic());
            before =
                    new StreamEntry(
                            partition,
                            offset,
                            millis,
                            message,
                            QoS.of(flags & QOS),
                            (flags & RETAIN) != 0,
                            clientId,
                            user);
            entries.add(before);
        }
        return entries;
    }
}
