/**
 * TLS and WebSocket for the load's clients, with explanations of their failures. A plain connection
 * uses none of it.
 */
@NullMarked
package io.carillon.bench.transport;

import org.jspecify.annotations.NullMarked;
