/**
 * Bootstraps a cluster: decides the initial voters of all shards once, among nodes that start in
 * any order and may not all reach each other. The shards decide all later changes themselves.
 */
@NullMarked
package io.carillon.cluster.ownership.founding;

import org.jspecify.annotations.NullMarked;
