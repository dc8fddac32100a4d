/** The broker inside an application's JVM, for its tests. */
@NullMarked
package io.carillon.embedded;

import org.jspecify.annotations.NullMarked;
