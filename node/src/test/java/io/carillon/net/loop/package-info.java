/** Tests of event loops' own parts. */
@NullMarked
package io.carillon.net.loop;

import org.jspecify.annotations.NullMarked;
