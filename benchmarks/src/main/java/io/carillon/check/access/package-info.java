/** Revokes users and ACL rules during faults, and probes every node for them. */
@NullMarked
package io.carillon.check.access;

import org.jspecify.annotations.NullMarked;
