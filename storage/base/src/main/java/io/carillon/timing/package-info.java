/** How long things take, counted so that whoever is timed hardly notices. */
@NullMarked
package io.carillon.timing;

import org.jspecify.annotations.NullMarked;
