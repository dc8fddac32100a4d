/**
 * {@code carillon init} and {@code carillon cert}: a first configuration and the certificates for
 * remote devices.
 */
@NullMarked
package io.carillon.node.init;

import org.jspecify.annotations.NullMarked;
