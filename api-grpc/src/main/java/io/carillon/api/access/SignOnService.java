package io.carillon.api.access;

import io.carillon.api.Refused;

/** Single sign-on, as the console's HTTP routes use it. Any thread; may block. */
public interface SignOnService {
    boolean isEnabled();

    IdentityProvider.Redirect begin() throws Refused;

    /** Returns the token of a new login session. */
    String finish(String code, String verifier, String address) throws Refused;
}
