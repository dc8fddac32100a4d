/** A traffic peak, a backend outage and a forgotten session, on nodes with default settings. */
@NullMarked
package io.carillon.incident;

import org.jspecify.annotations.NullMarked;
