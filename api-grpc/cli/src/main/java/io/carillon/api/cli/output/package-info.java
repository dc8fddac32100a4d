/** Output formats: tables, details, JSON, YAML and progress. */
@NullMarked
package io.carillon.api.cli.output;

import org.jspecify.annotations.NullMarked;
