/**
 * SCRAM as a method of enhanced authentication. Client and server authenticate each other without
 * sending the password. Source: RFC 5802, RFC 7677.
 */
@NullMarked
package io.carillon.auth.scram;

import org.jspecify.annotations.NullMarked;
