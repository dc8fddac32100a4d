/** The metadata store on the shards' logs. Start at {@code ReplicatedMetadata}. */
@NullMarked
package io.carillon.metadata.store;

import org.jspecify.annotations.NullMarked;
