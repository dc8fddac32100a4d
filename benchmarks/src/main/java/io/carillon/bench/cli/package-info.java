/** The picocli setup that the programs of this module share. */
@NullMarked
package io.carillon.bench.cli;

import org.jspecify.annotations.NullMarked;
