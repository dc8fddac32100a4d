/** Observes elections through the nodes' metrics. */
@NullMarked
package io.carillon.check.leaders;

import org.jspecify.annotations.NullMarked;
