/** What the admin HTTP server and the health and metrics endpoint share. Needs no gRPC. */
@NullMarked
package io.carillon.api.web;

import org.jspecify.annotations.NullMarked;
