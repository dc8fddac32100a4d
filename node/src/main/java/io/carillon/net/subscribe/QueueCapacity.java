package io.carillon.net.subscribe;

import io.carillon.mqtt.packet.Message;
import io.carillon.net.loop.QueueMemory;
import io.carillon.session.TransientSession;

/**
 * Decides whether a clean session's queue has room for a message.
 *
 * @param shareBytes the limit for messages that could wait elsewhere; only live messages may exceed
 *     it
 */
record QueueCapacity(TransientSession session, QueueMemory memory, long shareBytes) {
    // The rest of a departed member's backlog stays on disk.
    private static final int HANDOVER_MESSAGES_MAX = 512;
    private static final long HANDOVER_BYTES_MAX = 1024 * 1024;

    /** True while the node's queues hold too much, and this one is among the largest. */
    boolean isMemoryFull() {
        return session.waiting() > 0 && memory.exceeds(session.waitingBytes());
    }

    boolean isFullFor(Message message) {
        return isMemoryFull() || session.isFullFor(message.bytes());
    }

    /** Whether the queue overflows. Memory that is full but not yet exhausted does not count. */
    boolean overflowsWith(Message message) {
        return (session.waiting() > 0 && memory.isExhausted())
                || session.isFullFor(message.bytes());
    }

    boolean acceptsReplay(Message message) {
        return session.waiting() == 0
                || (!isFullFor(message) && session.waitingBytes() + message.bytes() <= shareBytes);
    }

    /**
     * Returns true if a QoS 0 message fits. QoS 0 has its own allowance, so that it displaces no
     * QoS 1 or 2 message.
     */
    boolean acceptsQos0(Message message) {
        return session.admitsQos0(shareBytes / 2) && !isFullFor(message);
    }

    /** Like {@link #acceptsQos0}, with a larger allowance, since no replay repeats a will. */
    boolean acceptsQos0Will(Message message) {
        return session.admitsWill(message.bytes()) && !isFullFor(message);
    }

    /** Whether a departed member's message fits, leaving half of the queue for new messages. */
    boolean acceptsHandover(Message message) {
        return !isMemoryFull()
                && session.waiting()
                        < Math.min(HANDOVER_MESSAGES_MAX, session.limits().messagesMax() / 2)
                && session.waitingBytes() + message.bytes()
                        <= Math.min(HANDOVER_BYTES_MAX, shareBytes / 2);
    }

    /** Returns true if room is low: from half of a limit on, until usage is down to a quarter. */
    boolean isLow(boolean wasLow) {
        int part = wasLow ? 4 : 2;
        return session.waiting() > 0
                && (isMemoryFull()
                        || session.waiting() >= session.limits().messagesMax() / part
                        || session.waitingBytes() >= shareBytes / part);
    }
}
