package io.carillon.record;

/**
 * A message in a block of the queues, which its owner keeps alive with a reference of its own.
 *
 * @param number its position in the block, from 1
 */
public record PinnedMessage(long block, int number, int bytes) {}
