/** Computations on topic filters and ACL rules, for nodes and carillonctl. */
@NullMarked
package io.carillon.api.acl;

import org.jspecify.annotations.NullMarked;
