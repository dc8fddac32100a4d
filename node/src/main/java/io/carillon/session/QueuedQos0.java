package io.carillon.session;

/**
 * Counts the QoS 0 messages that wait in a connected client's queue only to keep their order. They
 * come on top of the queue's limits, because they must not displace acknowledged messages.
 */
final class QueuedQos0 {
    private long messages;
    private long bytes;

    // Wills and replays need no allowance, so they are not counted here.
    private long liveMessages;
    private long liveBytes;

    /** Counts a live message; false if they have used up their quarter of the limits. */
    boolean admitLive(int size, QueueLimits limits) {
        if (liveMessages > limits.messagesMax() / 4 || liveBytes > limits.bytesMax() / 4) {
            return false;
        }
        liveMessages++;
        liveBytes += size;
        add(size);
        return true;
    }

    /** Whether one more message still comes on top of the limits; see {@link #reaches}. */
    boolean hasRoom(int size, QueueLimits limits) {
        return messages < limits.messagesMax() && bytes + size <= limits.bytesMax();
    }

    void add(int size) {
        messages++;
        bytes += size;
    }

    void remove(int size) {
        messages = Math.max(0, messages - 1);
        bytes = Math.max(0, bytes - size);
        liveMessages = Math.max(0, liveMessages - 1);
        liveBytes = Math.max(0, liveBytes - size);
    }

    /** Whether a queue of that size is full. QoS 0 may at most double it. */
    boolean reaches(QueueLimits limits, long allMessages, long allBytes) {
        return allMessages - Math.min(messages, limits.messagesMax()) >= limits.messagesMax()
                || allBytes - Math.min(bytes, limits.bytesMax()) > limits.bytesMax();
    }
}
