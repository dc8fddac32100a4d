/** The keys of bridges. */
@NullMarked
package io.carillon.config.bridge;

import org.jspecify.annotations.NullMarked;
