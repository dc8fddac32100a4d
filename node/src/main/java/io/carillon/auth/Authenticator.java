package io.carillon.auth;

import io.carillon.loop.AnyThread;
import java.util.function.Consumer;

/** Authenticates a client that named no authentication method. */
@AnyThread
@FunctionalInterface
public interface Authenticator {
    /**
     * Called on the client's event loop, so hashing and remote calls must run elsewhere. Responds
     * exactly once, now or later, on any thread.
     */
    void authenticate(Login login, Consumer<AuthResult.Final> answer);
}
