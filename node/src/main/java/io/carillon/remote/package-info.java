/** What bridges and sinks share to reach another server: secrets, TLS, and pauses between tries. */
@NullMarked
package io.carillon.remote;

import org.jspecify.annotations.NullMarked;
