/**
 * The past 24 hours of every node, for charts. {@link io.carillon.admin.history.HistoryRecorder}
 * samples this node, copies the samples of the others, and saves them all.
 */
@NullMarked
package io.carillon.admin.history;

import org.jspecify.annotations.NullMarked;
