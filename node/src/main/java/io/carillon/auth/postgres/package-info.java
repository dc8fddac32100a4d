/** Users and rules from the operator's PostgreSQL database. */
@NullMarked
package io.carillon.auth.postgres;

import org.jspecify.annotations.NullMarked;
