/** Limits on the number and rate of connections. */
@NullMarked
package io.carillon.net.listen.limit;

import org.jspecify.annotations.NullMarked;
