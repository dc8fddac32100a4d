/** Scripted scenarios of clients that may read only a part of their subscriptions. */
package io.carillon.simulation.access;
