/** The state machine of a client ID: its connections, takeovers and wills. No I/O and no time. */
@NullMarked
package io.carillon.shard.connection;

import org.jspecify.annotations.NullMarked;
