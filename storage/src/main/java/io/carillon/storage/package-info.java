/**
 * The interfaces of a node's storage: named spaces of ordered keys, atomic batches, and a sync that
 * makes all earlier writes durable. Independent of MQTT.
 */
@NullMarked
package io.carillon.storage;

import org.jspecify.annotations.NullMarked;
