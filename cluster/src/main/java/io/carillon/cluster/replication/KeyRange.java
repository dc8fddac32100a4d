package io.carillon.cluster.replication;

import io.carillon.storage.Space;

/**
 * The keys of a space from {@code from}, inclusive, to {@code to}, exclusive.
 *
 * @param from less than {@code to}, compared as unsigned bytes
 */
public record KeyRange(Space space, byte[] from, byte[] to) {}
