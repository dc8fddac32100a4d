/** An in-memory store for tests, with fault injection and crashes that lose unsynced writes. */
@NullMarked
package io.carillon.storage.memory;

import org.jspecify.annotations.NullMarked;
