/** The frames of a link, their encoding, and the connection that carries them. */
@NullMarked
package io.carillon.cluster.link.frame;

import org.jspecify.annotations.NullMarked;
