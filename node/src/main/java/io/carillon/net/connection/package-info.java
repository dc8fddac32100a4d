/** One client connection: bytes in, packets out, and the values that its flows share. */
@NullMarked
package io.carillon.net.connection;

import org.jspecify.annotations.NullMarked;
