/** Connects the lease, routes, leadership and health reports to the links and the member list. */
@NullMarked
package io.carillon.cluster.protocol;

import org.jspecify.annotations.NullMarked;
