/** The life of sessions: attach, takeover, expiry, and recovery by a new leader. */
@NullMarked
package io.carillon.shard.lifecycle;

import org.jspecify.annotations.NullMarked;
