package io.carillon.api.access;

import io.carillon.api.Refused;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** The OpenID Connect provider of administrators. Any thread; may block. */
public interface IdentityProvider {
    /**
     * A sign-on in progress. The browser keeps it, so any node can finish it.
     *
     * @param verifier the PKCE code verifier
     */
    record Redirect(URI url, String state, String verifier) {}

    /** A person who has signed on, and the lifetime of the session. */
    record SignOn(Caller caller, Duration lifetime) {}

    /** The caller with this bearer token; empty if it cannot be one of the provider's. */
    Optional<Caller> authenticate(String token, String address) throws Refused;

    boolean offersSignOn();

    Redirect beginSignOn() throws Refused;

    /** Redeems the authorization code that the provider gave to the browser. */
    SignOn finishSignOn(String code, String verifier, String address) throws Refused;
}
