/**
 * {@code carillonctl import}. A reader for each broker fills an {@link
 * io.carillon.api.cli.importer.ImportPlan}; its settings, users and rules become files, and its
 * state goes to the admin API.
 */
@NullMarked
package io.carillon.api.cli.importer;

import org.jspecify.annotations.NullMarked;
