/**
 * Links over gRPC: one stream per connection, on one event loop per lane. Only this package imports
 * gRPC. Begin with {@link io.carillon.cluster.link.grpc.GrpcLinks}.
 */
@NullMarked
package io.carillon.cluster.link.grpc;

import org.jspecify.annotations.NullMarked;
