/** Kafka as the target of a sink. */
@NullMarked
package io.carillon.sink.kafka;

import org.jspecify.annotations.NullMarked;
