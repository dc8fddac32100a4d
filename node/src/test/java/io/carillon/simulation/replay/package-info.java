/** Stream readers on simulated nodes. */
package io.carillon.simulation.replay;
