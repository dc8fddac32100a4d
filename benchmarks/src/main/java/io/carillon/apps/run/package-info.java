/** Runs one scenario against a broker, and judges it. */
@NullMarked
package io.carillon.apps.run;

import org.jspecify.annotations.NullMarked;
