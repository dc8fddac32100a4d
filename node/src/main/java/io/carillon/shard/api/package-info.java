/**
 * The interfaces and values through which connections, the router and other nodes talk to shards.
 */
@NullMarked
package io.carillon.shard.api;

import org.jspecify.annotations.NullMarked;
