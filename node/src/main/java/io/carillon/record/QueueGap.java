package io.carillon.record;

/**
 * The messages that a session or stream has lost because the disk budget ran out.
 *
 * @param firstMillis when the first was dropped
 * @param lastMillis when the last was dropped
 */
public record QueueGap(long messages, long firstMillis, long lastMillis) {
    public static final QueueGap NONE = new QueueGap(0, 0, 0);

    public QueueGap plus(long dropped, long nowMillis) {
        return new QueueGap(messages + dropped, messages == 0 ? nowMillis : firstMillis, nowMillis);
    }

    public QueueGap plus(QueueGap other) {
        if (messages == 0 || other.messages == 0) {
            return messages == 0 ? other : this;
        }
        return new QueueGap(
                messages + other.messages,
                Math.min(firstMillis, other.firstMillis),
                Math.max(lastMillis, other.lastMillis));
    }

    public byte[] encode() {
        return RowFormat.begin(32)
                .putNumber(messages)
                .putNumber(firstMillis)
                .putNumber(lastMillis)
                .toBytes();
    }

    public static QueueGap decode(byte[] value) {
        return RowFormat.read(
                value, row -> new QueueGap(row.getNumber(), row.getNumber(), row.getNumber()));
    }
}
