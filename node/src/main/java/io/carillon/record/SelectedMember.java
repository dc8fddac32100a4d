package io.carillon.record;

/**
 * The chosen destination of a shared subscription's message: its member is chosen there, and
 * nowhere else.
 *
 * @param sharedFilter the group's name included
 * @param place a shard, for one of its durable sessions; or, below 0, what a start of a node calls
 *     itself, for one of its transient ones
 */
public record SelectedMember(String sharedFilter, long place) {}
