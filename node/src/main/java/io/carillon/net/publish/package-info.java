/** PUBLISH from a client: checks, routing, and acknowledgements in order. */
@NullMarked
package io.carillon.net.publish;

import org.jspecify.annotations.NullMarked;
