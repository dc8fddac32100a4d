/** Takes in what {@code carillonctl import} has read of another broker. */
@NullMarked
package io.carillon.admin.importer;

import org.jspecify.annotations.NullMarked;
