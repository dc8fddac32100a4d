package io.carillon.sink;

import io.carillon.sink.api.SinkMessage;
import java.io.IOException;
import java.util.List;

/** One queue of a sink, as its writer sees it. Calls block. */
interface Backlog {
    /** Up to {@code max} queued messages, from a sequence number on. */
    List<SinkMessage> read(long fromSeq, int max) throws QueueLost, InterruptedException;

    /** How many messages are queued; 0 while the sink is paused. */
    long size() throws QueueLost, InterruptedException;

    /** Removes the oldest messages, which the target has. False if the writer has to stop. */
    boolean delivered(List<SinkMessage> oldest) throws QueueLost, InterruptedException;

    /**
     * Moves the oldest message to the dead-letter queue. False if the writer has to stop.
     *
     * @throws IOException if that queue is full
     */
    boolean reject(SinkMessage oldest, String reason)
            throws IOException, QueueLost, InterruptedException;

    boolean isStopped();
}
