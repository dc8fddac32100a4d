/**
 * Serves the admin API over gRPC. Begin with {@link io.carillon.api.server.AdminServer}; each
 * service asks {@link io.carillon.api.server.NodeFanOut all nodes} and puts their answers together.
 */
@NullMarked
package io.carillon.api.server;

import org.jspecify.annotations.NullMarked;
