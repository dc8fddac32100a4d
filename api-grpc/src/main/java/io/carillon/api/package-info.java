/**
 * The admin API. {@link io.carillon.api.BrokerControl} is what it needs from a broker. {@code
 * server} serves it over gRPC, for the whole cluster from any node, and {@code cli} is {@code
 * carillonctl}. The messages are generated: {@code v1} is the public API, and {@code between} has
 * the requests between nodes.
 */
@NullMarked
package io.carillon.api;

import org.jspecify.annotations.NullMarked;
