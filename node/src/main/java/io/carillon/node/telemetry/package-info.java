/** Metrics, health and the topics under $SYS of a running node. */
@NullMarked
package io.carillon.node.telemetry;

import org.jspecify.annotations.NullMarked;
