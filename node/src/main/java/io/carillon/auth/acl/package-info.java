/**
 * File-based access rules. {@link io.carillon.auth.acl.AclFile} holds and reloads the active rules.
 * {@link io.carillon.auth.acl.Rules} evaluates them, and is built by the reader of either format.
 */
@NullMarked
package io.carillon.auth.acl;

import org.jspecify.annotations.NullMarked;
