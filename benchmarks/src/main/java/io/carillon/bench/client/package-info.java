/**
 * A minimal MQTT client for load: pre-encoded frames, packets parsed in the read buffer, and one
 * write per event loop turn. It follows the protocol, but supports only what the load needs. The
 * broker's correctness is tested elsewhere, with its own codec.
 */
@NullMarked
package io.carillon.bench.client;

import org.jspecify.annotations.NullMarked;
