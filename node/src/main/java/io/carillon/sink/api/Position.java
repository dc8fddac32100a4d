package io.carillon.sink.api;

/**
 * How far a target has a queue.
 *
 * @param next the place behind the last message that it has
 * @param checksum of that message: a queue that was restored from a backup has another one there
 */
public record Position(long next, long checksum) {}
