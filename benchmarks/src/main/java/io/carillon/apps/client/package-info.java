/** Real client libraries behind one interface, so that a scenario can use either. */
@NullMarked
package io.carillon.apps.client;

import org.jspecify.annotations.NullMarked;
