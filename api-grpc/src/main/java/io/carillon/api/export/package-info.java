/** Messages as files for other programs. The HTTP API and carillonctl write the same. */
@NullMarked
package io.carillon.api.export;

import org.jspecify.annotations.NullMarked;
