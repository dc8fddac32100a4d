/** SUBSCRIBE, and the link from a connection to its transient or durable session. */
@NullMarked
package io.carillon.net.subscribe;

import org.jspecify.annotations.NullMarked;
