/** Decides whether a message may enter the broker: limits, reserved topics and the ACL. */
@NullMarked
package io.carillon.admission;

import org.jspecify.annotations.NullMarked;
