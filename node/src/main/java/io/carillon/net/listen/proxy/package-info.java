/** The PROXY protocol, with which load balancers report the client's address. */
@NullMarked
package io.carillon.net.listen.proxy;

import org.jspecify.annotations.NullMarked;
