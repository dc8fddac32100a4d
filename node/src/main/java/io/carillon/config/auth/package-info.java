/** The keys of authentication and access control. */
@NullMarked
package io.carillon.config.auth;

import org.jspecify.annotations.NullMarked;
