/**
 * Decides where each shard's replicas go and which leaderships move, and tracks the known leaders.
 * These classes only decide: their callers supply the view and the time, and carry out the results.
 */
@NullMarked
package io.carillon.cluster.ownership;

import org.jspecify.annotations.NullMarked;
