/** The API of the replicated metadata store, and the cluster's feature level. */
@NullMarked
package io.carillon.metadata;

import org.jspecify.annotations.NullMarked;
