/** Faults, their schedule drawn from a seed, and their injection. */
@NullMarked
package io.carillon.check.nemesis;

import org.jspecify.annotations.NullMarked;
