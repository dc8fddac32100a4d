/** Keys, their types, and the values in force. */
@NullMarked
package io.carillon.config.schema;

import org.jspecify.annotations.NullMarked;
