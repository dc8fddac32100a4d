/** Consumers of a stream under seeks, erasures, rejections, and backup and restore. */
package io.carillon.simulation.random.consumer;
