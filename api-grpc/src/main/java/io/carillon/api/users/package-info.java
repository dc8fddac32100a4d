/** Reads lists of users for a bulk import, in the node and in carillonctl. */
@NullMarked
package io.carillon.api.users;

import org.jspecify.annotations.NullMarked;
