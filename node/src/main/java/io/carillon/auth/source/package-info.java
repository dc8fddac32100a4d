/**
 * The chain of external sources of users and rules, with their caches. It opens no connection
 * itself.
 */
@NullMarked
package io.carillon.auth.source;

import org.jspecify.annotations.NullMarked;
