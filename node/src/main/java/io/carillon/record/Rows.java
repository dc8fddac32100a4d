package io.carillon.record;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.mqtt.packet.Will;
import java.util.List;
import java.util.Set;

/** The storage format of row values. Each starts with its version. */
public final class Rows {
    private static final int RETAIN = 4;
    private static final int AUTHOR = 4;
    private static final int DURABLE = 1;
    private static final int OPENED = 2;
    private static final int GROUPS = 4;
    private static final int SENT_MAX = 8;
    private static final int REPLAY = 1;
    private static final int STREAM = 2;
    private static final int ACCESS = 4;
    private static final int STREAM_HISTORY = 8;

    /** The typical size of an author without its client ID. */
    private static final int AUTHOR_BYTES = 24;

    private Rows() {}

    public static byte[] encode(RetainedRow retained) {
        Author author = retained.author();
        int authorBytes = author == null ? 0 : AUTHOR_BYTES + author.clientId().length();
        FieldWriter row = RowFormat.begin(24 + authorBytes + retained.message().bytes());
        row.putByte(retained.qos().level() | (author == null ? 0 : AUTHOR));
        if (author != null) {
            row.putText(author.clientId());
            author.principal().putTo(row);
        }
        put(row, retained.message());
        return row.toBytes();
    }

    public static RetainedRow decodeRetained(byte[] value) {
        return RowFormat.read(value, Rows::getRetained);
    }

    private static RetainedRow getRetained(FieldReader row) {
        int flags = row.getByte();
        Author author =
                (flags & AUTHOR) == 0 ? null : new Author(row.getText(), Principal.from(row));
        return new RetainedRow(getMessage(row), QoS.of(flags & 3), author);
    }

    public static byte[] encode(Subscription subscription) {
        return encode(new SubscriptionRow(subscription, null));
    }

    public static byte[] encode(SubscriptionRow stored) {
        Subscription subscription = stored.subscription();
        SubscriptionOptions options = subscription.options();
        FieldWriter row = RowFormat.begin(16);
        row.putByte(
                options.maximumQos().level()
                        | (options.noLocal() ? 4 : 0)
                        | (options.retainAsPublished() ? 8 : 0));
        row.putByte(options.retainHandling().level());
        row.putNumber(subscription.identifier());
        ReplayCursor replay = stored.replay();
        boolean reads = !stored.stream().equals(StreamCursor.INITIAL);
        List<AccessPeriod> access = stored.access();
        if (replay != null || reads || access != null) {
            row.putByte(
                    (replay == null ? 0 : REPLAY)
                            | (reads ? STREAM : 0)
                            | (stored.stream().hasHistory() ? STREAM_HISTORY : 0)
                            | (access == null ? 0 : ACCESS));
        }
        if (replay != null) {
            replay.putTo(row);
        }
        if (reads) {
            stored.stream().putTo(row);
        }
        if (stored.stream().hasHistory()) {
            row.putNumber(stored.stream().startedMillis()).putOptionalText(stored.stream().scope());
        }
        if (access != null) {
            AccessPeriod.putAll(row, access);
        }
        return row.toBytes();
    }

    public static Subscription decodeSubscription(String filter, byte[] value) {
        return decodeSubscriptionRow(filter, value).subscription();
    }

    public static SubscriptionRow decodeSubscriptionRow(String filter, byte[] value) {
        return RowFormat.read(
                value,
                row -> {
                    Subscription subscription = getSubscription(filter, row);
                    int cursors = row.atEnd() ? 0 : row.getByte();
                    return new SubscriptionRow(
                            subscription,
                            (cursors & REPLAY) == 0 ? null : ReplayCursor.from(row),
                            (cursors & STREAM) == 0
                                    ? StreamCursor.INITIAL
                                    : getCursor(cursors, row),
                            (cursors & ACCESS) == 0 ? null : AccessPeriod.getAll(row));
                });
    }

    private static StreamCursor getCursor(int flags, FieldReader row) {
        StreamCursor cursor = StreamCursor.from(row);
        return (flags & STREAM_HISTORY) == 0
                ? cursor
                : cursor.withHistory(row.getNumber(), row.getOptionalText());
    }

    private static Subscription getSubscription(String filter, FieldReader row) {
        int flags = row.getByte();
        SubscriptionOptions options =
                new SubscriptionOptions(
                        QoS.of(flags & 3),
                        (flags & 4) != 0,
                        (flags & 8) != 0,
                        SubscriptionOptions.RetainHandling.of(row.getByte()));
        return new Subscription(
                TopicFilter.of(filter), options, row.getInt(0, Subscription.IDENTIFIER_MAX));
    }

    public static byte[] encode(SessionRow session) {
        FieldWriter row = RowFormat.begin(64);
        row.putText(session.clientId());
        row.putOptionalText(session.userName());
        boolean hasGroups = !session.principal().groups().isEmpty();
        row.putByte(
                (session.durable() ? DURABLE : 0)
                        | (session.opened() ? OPENED : 0)
                        | (hasGroups ? GROUPS : 0)
                        | (session.sentMax() > 0 ? SENT_MAX : 0));
        if (hasGroups) {
            session.principal().putGroups(row);
        }
        row.putNumber(session.expirySeconds());
        row.putNumber(session.attachment());
        row.putNumber(session.caller());
        row.putNumber(session.detachedAtMillis());
        row.putNumber(session.sentSeq());
        if (session.sentMax() > 0) {
            row.putNumber(session.sentMax());
        }
        Will will = session.will();
        row.putByte(will == null ? 0 : 1);
        if (will != null) {
            row.putByte(will.qos().level() | (will.retain() ? RETAIN : 0));
            row.putNumber(will.delaySeconds());
            row.putNumber(will.expirySeconds() + 1);
            put(row, will.message());
        }
        return row.toBytes();
    }

    public static SessionRow decodeSession(long session, byte[] value) {
        return RowFormat.read(value, row -> getSession(session, row));
    }

    private static SessionRow getSession(long session, FieldReader row) {
        String clientId = row.getText();
        String userName = row.getOptionalText();
        int flags = row.getByte();
        Set<String> groups = (flags & GROUPS) == 0 ? Set.of() : Principal.getGroups(row);
        long expirySeconds = row.getNumber(0, MessageFields.SECONDS_MAX);
        if (flags == 0 && expirySeconds != 0) {
            // An earlier layout has a 0 before the flags. Only durable sessions expire.
            flags = (int) expirySeconds;
            expirySeconds = row.getNumber(0, MessageFields.SECONDS_MAX);
        }
        if (expirySeconds != 0 && (flags & (DURABLE | OPENED)) == 0 && groups.isEmpty()) {
            throw RowFormat
                    .damaged(); // once rewritten, such a row would be misread as the layout above
        }
        long attachment = row.getNumber();
        long caller = row.getNumber();
        long detachedAtMillis = row.getNumber(0, Long.MAX_VALUE);
        long sentSeq = row.getNumber(0, Long.MAX_VALUE);
        int sentMax = (flags & SENT_MAX) == 0 ? 0 : row.getInt(1, Integer.MAX_VALUE);
        Will will = row.getByte() == 0 ? null : getWill(row);
        return new SessionRow(
                session,
                clientId,
                Principal.of(userName, groups),
                (flags & DURABLE) != 0,
                expirySeconds,
                attachment,
                caller,
                (flags & OPENED) != 0,
                detachedAtMillis,
                will,
                sentSeq,
                sentMax,
                null);
    }

    public static byte[] encodeNumber(long number) {
        FieldWriter row = RowFormat.begin(10);
        row.putNumber(number);
        return row.toBytes();
    }

    public static long decodeNumber(byte[] value) {
        return RowFormat.open(value).getNumber();
    }

    public static byte[] encode(InboundRow inbound) {
        FieldWriter row = RowFormat.begin(24 + 32 * inbound.picks().size());
        row.putNumber(inbound.number());
        SelectedMember.putAll(row, inbound.picks());
        if (inbound.fromBackup() || inbound.fingerprint() != 0) {
            row.putFlag(inbound.fromBackup()).putNumber(inbound.fingerprint());
        }
        return row.toBytes();
    }

    public static InboundRow decodeInbound(byte[] value) {
        FieldReader row = RowFormat.open(value);
        return new InboundRow(
                row.getNumber(),
                SelectedMember.getAll(row),
                !row.atEnd() && row.getFlag(),
                row.atEnd() ? 0 : row.getNumber());
    }

    public static byte[] encode(DeduplicationRow origin) {
        FieldWriter row = RowFormat.begin(32);
        row.putNumber(origin.taken().newest());
        row.putNumber(origin.atMillis());
        row.putNumber(origin.taken().missing());
        return row.toBytes();
    }

    public static DeduplicationRow decodeOrigin(byte[] value) {
        FieldReader row = RowFormat.open(value);
        long newest = row.getNumber();
        long atMillis = row.getNumber();
        return new DeduplicationRow(new TakenNumbers(newest, row.getNumber()), atMillis);
    }

    public static byte[] encode(ShardRecord.Totals totals) {
        FieldWriter row = RowFormat.begin(20);
        row.putNumber(totals.messages());
        row.putNumber(totals.bytes());
        return row.toBytes();
    }

    public static ShardRecord.Totals decodeTotals(byte[] value) {
        FieldReader row = RowFormat.open(value);
        return new ShardRecord.Totals(row.getNumber(), row.getNumber());
    }

    private static void put(FieldWriter row, Message message) {
        row.putNumber(message.expiresAtMillis() == Message.NEVER ? 0 : message.expiresAtMillis());
        row.putBytes(message.topic().utf8());
        row.putBytes(message.properties().encoded());
        row.putRest(message.payload());
    }

    private static Will getWill(FieldReader row) {
        int flags = row.getByte();
        long delaySeconds = row.getNumber(0, MessageFields.SECONDS_MAX);
        long expirySeconds = row.getNumber(0, MessageFields.SECONDS_MAX + 1) - 1;
        return new Will(
                getMessage(row),
                QoS.of(flags & 3),
                (flags & RETAIN) != 0,
                delaySeconds,
                expirySeconds);
    }

    private static Message getMessage(FieldReader row) {
        long expiresAt = row.getNumber();
        Topic topic = MessageFields.topic(row.getBytes());
        MessageProperties properties = MessageProperties.of(row.getBytes());
        return new Message(
                topic, row.getRest(), properties, expiresAt == 0 ? Message.NEVER : expiresAt);
    }
}
