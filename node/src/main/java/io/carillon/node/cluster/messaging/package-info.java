/** Carries MQTT traffic, retained lookups, disk state and admin requests between nodes. */
@NullMarked
package io.carillon.node.cluster.messaging;

import org.jspecify.annotations.NullMarked;
