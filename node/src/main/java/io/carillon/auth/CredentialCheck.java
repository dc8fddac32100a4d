package io.carillon.auth;

import io.carillon.loop.AnyThread;
import java.util.Optional;
import java.util.function.Consumer;

/** One way to tell who a client is, such as a password file; several make a chain. */
@AnyThread
public interface CredentialCheck {
    /** What the configuration, the log and operators call it. */
    String name();

    /**
     * Checks a client. Called on its event loop, so it must not block: what hashes or asks others
     * does so elsewhere. The answer comes exactly once, now or later, on any thread; it is empty if
     * the client shows nothing of this kind, or a user that is not known here: then the next check
     * of the chain decides.
     */
    void check(Login login, Consumer<Optional<AuthResult.Final>> answer);

    /** Called when a client is rejected because no check of the chain had an opinion. */
    default void rejectedAsUnknown(Login login) {}
}
