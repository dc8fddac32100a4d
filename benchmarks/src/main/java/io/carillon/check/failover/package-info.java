/** {@code carillon-check --failover}: measures what a large fleet notices of node failures. */
@NullMarked
package io.carillon.check.failover;

import org.jspecify.annotations.NullMarked;
