/** Reloads all certificates of a node and reports when they expire. */
@NullMarked
package io.carillon.node.certificate;

import org.jspecify.annotations.NullMarked;
