/**
 * The simulator's kernel: real nodes, started by {@code Core.start}, on simulated time, threads,
 * disks and networks. Read {@code SimCluster} and {@code SimNode} first.
 */
package io.carillon.simulation.world;
