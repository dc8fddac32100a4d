/**
 * Lets a leader read its uncommitted changes on top of the store. Independent of the log: entries
 * are appended, committed oldest first, or all discarded.
 */
@NullMarked
package io.carillon.storage.overlay;

import org.jspecify.annotations.NullMarked;
