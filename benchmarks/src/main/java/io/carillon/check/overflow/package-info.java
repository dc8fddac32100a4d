/** Small queues that keep filling up, with delayed messages, dead letters and a bystander. */
@NullMarked
package io.carillon.check.overflow;

import org.jspecify.annotations.NullMarked;
