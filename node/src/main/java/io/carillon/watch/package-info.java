/** Watches files that change while the node runs. */
@NullMarked
package io.carillon.watch;

import org.jspecify.annotations.NullMarked;
