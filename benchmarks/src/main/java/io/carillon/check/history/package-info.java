/** The history of a run: client events and faults, in order, in a file. */
@NullMarked
package io.carillon.check.history;

import org.jspecify.annotations.NullMarked;
