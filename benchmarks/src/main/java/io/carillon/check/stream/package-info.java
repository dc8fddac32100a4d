/** The fault checker's stream and its readers. */
@NullMarked
package io.carillon.check.stream;

import org.jspecify.annotations.NullMarked;
