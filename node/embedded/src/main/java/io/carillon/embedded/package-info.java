/** An embedded broker for application tests. */
@NullMarked
package io.carillon.embedded;

import org.jspecify.annotations.NullMarked;
