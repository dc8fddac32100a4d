/**
 * {@code carillonctl}. Begin with {@link io.carillon.api.cli.Carillonctl}; each noun is a class,
 * and each of its verbs a method that calls the admin API and shows the answer.
 */
@NullMarked
package io.carillon.api.cli;

import org.jspecify.annotations.NullMarked;
