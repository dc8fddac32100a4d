/** What bridges and sinks share to connect to another server: secrets, TLS and backoff. */
@NullMarked
package io.carillon.remote;

import org.jspecify.annotations.NullMarked;
