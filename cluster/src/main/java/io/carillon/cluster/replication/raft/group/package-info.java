/** The values that describe a Raft group: its voters, entries and settings. */
@NullMarked
package io.carillon.cluster.replication.raft.group;

import org.jspecify.annotations.NullMarked;
