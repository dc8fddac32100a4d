/**
 * What a shard stores: the sealed interface of records, each a complete state change, and the rows
 * that they write. A record contains all its times, numbers and identifiers, so applying it is
 * deterministic on every replica.
 */
@NullMarked
package io.carillon.record;

import org.jspecify.annotations.NullMarked;
