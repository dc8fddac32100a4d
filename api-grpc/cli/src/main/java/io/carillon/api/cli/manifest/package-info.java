/** The file of {@code carillonctl export} and {@code apply}, and its difference from a cluster. */
@NullMarked
package io.carillon.api.cli.manifest;

import org.jspecify.annotations.NullMarked;
