/** Parses and groups IP addresses and networks. */
@NullMarked
package io.carillon.address;

import org.jspecify.annotations.NullMarked;
