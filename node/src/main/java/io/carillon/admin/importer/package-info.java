/** Stores what {@code carillonctl import} has read from another broker. */
@NullMarked
package io.carillon.admin.importer;

import org.jspecify.annotations.NullMarked;
