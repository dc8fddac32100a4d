/** Moves replicas as nodes join, retire or are removed, and reads the operator's requests. */
@NullMarked
package io.carillon.cluster.scaling;

import org.jspecify.annotations.NullMarked;
