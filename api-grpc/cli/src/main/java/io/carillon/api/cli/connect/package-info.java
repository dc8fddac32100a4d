/** Which node is called, and with what the caller proves itself. */
@NullMarked
package io.carillon.api.cli.connect;

import org.jspecify.annotations.NullMarked;
