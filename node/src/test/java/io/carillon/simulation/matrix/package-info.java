/**
 * The publishing contract, checked for each entry, receiver and condition on simulated nodes. Read
 * {@code Scenario} first, then {@code Contract}.
 */
package io.carillon.simulation.matrix;
