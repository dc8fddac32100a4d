/**
 * {@code carillonctl}. Start with {@link io.carillon.api.cli.Carillonctl}. Each noun is a class,
 * and each verb is a method that calls the admin API and prints the response.
 */
@NullMarked
package io.carillon.api.cli;

import org.jspecify.annotations.NullMarked;
