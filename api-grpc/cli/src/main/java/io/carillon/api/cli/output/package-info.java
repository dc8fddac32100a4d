/** What people and programs read of an answer: tables, details, JSON, YAML, progress. */
@NullMarked
package io.carillon.api.cli.output;

import org.jspecify.annotations.NullMarked;
