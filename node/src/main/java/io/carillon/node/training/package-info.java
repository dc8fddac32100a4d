/** The client traffic that the AOT cache is trained on. */
@NullMarked
package io.carillon.node.training;

import org.jspecify.annotations.NullMarked;
