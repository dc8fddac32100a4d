/** Reads settings from a YAML file, the environment and the command line. */
@NullMarked
package io.carillon.config.source;

import org.jspecify.annotations.NullMarked;
