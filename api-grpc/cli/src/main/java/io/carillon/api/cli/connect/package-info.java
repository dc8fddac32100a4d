/** Selects the node to call, and the credentials. */
@NullMarked
package io.carillon.api.cli.connect;

import org.jspecify.annotations.NullMarked;
