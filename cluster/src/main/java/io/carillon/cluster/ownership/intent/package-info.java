/**
 * Operators' intentions for nodes: which are being decommissioned, and which are permanently lost.
 * Each node repeatedly broadcasts the requests that were made on it. As in {@code ownership}, these
 * classes only decide.
 */
@NullMarked
package io.carillon.cluster.ownership.intent;

import org.jspecify.annotations.NullMarked;
