/** CONNECT and what follows from it: the stages of a connection, keep alive, re-authentication. */
@NullMarked
package io.carillon.net.connect;

import org.jspecify.annotations.NullMarked;
