/** The PROXY protocol, by which load balancers name the client. */
@NullMarked
package io.carillon.net.listen.proxy;

import org.jspecify.annotations.NullMarked;
