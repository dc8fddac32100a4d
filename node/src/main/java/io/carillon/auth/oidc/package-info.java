/** OpenID Connect for administrators: single sign-on and the provider's bearer tokens. */
@NullMarked
package io.carillon.auth.oidc;

import org.jspecify.annotations.NullMarked;
