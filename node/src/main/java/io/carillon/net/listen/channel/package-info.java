/** The attributes of an accepted channel, and the values that all parts of listeners share. */
@NullMarked
package io.carillon.net.listen.channel;

import org.jspecify.annotations.NullMarked;
