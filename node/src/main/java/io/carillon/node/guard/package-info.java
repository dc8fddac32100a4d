/** Guards that keep a node within its disk, heap, files and processors. */
@NullMarked
package io.carillon.node.guard;

import org.jspecify.annotations.NullMarked;
