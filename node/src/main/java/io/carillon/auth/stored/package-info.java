/** Users, groups and ACL rules in the metadata store, and how a node follows their changes. */
@NullMarked
package io.carillon.auth.stored;

import org.jspecify.annotations.NullMarked;
