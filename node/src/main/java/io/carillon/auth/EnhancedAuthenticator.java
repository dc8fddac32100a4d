package io.carillon.auth;

import io.carillon.loop.AnyThread;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A method of enhanced authentication, for CONNECT and AUTH of MQTT 5.0. Source: 4.12. */
@AnyThread
public interface EnhancedAuthenticator {
    /** The method's name, as clients send it. */
    String method();

    /** Begins to authenticate a client, which may be connected already. Does not block. */
    Exchange begin(Login login);

    /** One authentication in progress. Its steps never overlap. */
    @FunctionalInterface
    interface Exchange {
        /**
         * Processes the client's data. Called on its event loop, so it must not block. Responds
         * exactly once per step, now or later, on any thread. No step follows a final result.
         */
        void step(byte @Nullable [] data, Consumer<AuthResult> answer);
    }
}
