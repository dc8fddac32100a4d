package io.carillon.session;

/**
 * The limits of one client's queue.
 *
 * @param messagesMax queued messages, those in flight included
 * @param bytesMax their bytes
 * @param dropOldest what happens when it is full: true drops the oldest message that wasn't sent
 *     yet, false refuses the new one
 * @param inflightMax the most QoS 1 and 2 messages in flight, whatever a client can take
 * @param fastInflightMax the same for a transient session whose client acknowledges promptly; not
 *     less than {@code inflightMax}
 */
public record QueueLimits(
        long messagesMax, long bytesMax, boolean dropOldest, int inflightMax, int fastInflightMax) {
    /** With a window that does not grow. */
    public QueueLimits(long messagesMax, long bytesMax, boolean dropOldest, int inflightMax) {
        this(messagesMax, bytesMax, dropOldest, inflightMax, inflightMax);
    }
}
