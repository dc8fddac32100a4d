/** The keys of listeners. */
@NullMarked
package io.carillon.config.listener;

import org.jspecify.annotations.NullMarked;
