package io.carillon.shard.api;

import io.carillon.record.Queued;
import java.util.List;

/**
 * A part of a session's queue.
 *
 * @param entries in order; none at the end
 * @param sentSeq entries below this place may have been sent
 * @param endSeq the place behind the last entry of the queue
 */
public record QueuePage(List<Queued> entries, long sentSeq, long endSeq) {}
