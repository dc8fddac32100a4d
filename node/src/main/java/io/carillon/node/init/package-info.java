/** {@code carillon init}: a first configuration for remote devices. */
@NullMarked
package io.carillon.node.init;

import org.jspecify.annotations.NullMarked;
