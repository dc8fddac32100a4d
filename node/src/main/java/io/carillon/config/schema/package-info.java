/** Keys, their types, and their effective values. */
@NullMarked
package io.carillon.config.schema;

import org.jspecify.annotations.NullMarked;
