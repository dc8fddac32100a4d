/** The keys {@code sinks.NAME.*}, and the templates in them. */
@NullMarked
package io.carillon.config.sink;

import org.jspecify.annotations.NullMarked;
