/** CONNECT and the life of a connection after it: its stages, keep alive and re-authentication. */
@NullMarked
package io.carillon.net.connect;

import org.jspecify.annotations.NullMarked;
