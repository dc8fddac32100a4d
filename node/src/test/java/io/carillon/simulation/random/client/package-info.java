/** An MQTT client that follows the standard and records what it sees. */
package io.carillon.simulation.random.client;
