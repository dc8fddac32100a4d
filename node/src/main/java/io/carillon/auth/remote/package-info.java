/** HTTP clients for external authentication and authorization services. */
@NullMarked
package io.carillon.auth.remote;

import org.jspecify.annotations.NullMarked;
