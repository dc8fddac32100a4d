package io.carillon.shard.work;

import io.carillon.mqtt.packet.Message;
import io.carillon.record.Queued;
import io.carillon.record.Stamp;
import java.util.Objects;

/** A message of a work queue that was read into memory and is not acknowledged yet. */
final class Job {
    final Queued entry;

    /** As it was published. */
    final Message message;

    /** 0 if a leader of an earlier release queued it. */
    final long queuedMillis;

    final String publisher;
    int failures;

    /** Why it is a dead letter, once it is one. */
    String reason = "";

    Job(Queued entry) {
        Message stored = Objects.requireNonNull(entry.message());
        Stamp stamp = Stamp.of(stored);
        this.entry = entry;
        this.message = Stamp.removeFrom(stored);
        this.queuedMillis = stamp == null ? 0 : stamp.millis();
        this.publisher = stamp == null ? "" : Objects.toString(stamp.client(), "");
    }
}
