/**
 * Serves the admin API over gRPC. Start with {@link io.carillon.api.server.AdminServer}. Each
 * service queries {@link io.carillon.api.server.NodeFanOut all nodes} and merges their responses.
 */
@NullMarked
package io.carillon.api.server;

import org.jspecify.annotations.NullMarked;
