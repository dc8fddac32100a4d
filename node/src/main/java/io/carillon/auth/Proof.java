package io.carillon.auth;

import io.carillon.loop.AnyThread;
import org.jspecify.annotations.Nullable;

/** By what a client has proven who it is, where that can be withdrawn while it is connected. */
@AnyThread
@FunctionalInterface
public interface Proof {
    /** One that nobody withdraws here. */
    Proof LASTING = () -> null;

    /** The client was accepted without credentials. */
    Proof ANONYMOUS =
            new Proof() {
                @Override
                public @Nullable String whyWithdrawn() {
                    return null;
                }

                @Override
                public boolean isAnonymous() {
                    return true;
                }
            };

    /** Irrevocable credentials that name the client ID as well as the user. */
    Proof FOR_CLIENT_ID =
            new Proof() {
                @Override
                public @Nullable String whyWithdrawn() {
                    return null;
                }

                @Override
                public boolean isForClientId() {
                    return true;
                }
            };

    /** Why it counts no longer, for the log; null while it does. Answers at once, from memory. */
    @Nullable String whyWithdrawn();

    /** True if it is good for this client id only, whatever else ties ids to users. */
    default boolean isForClientId() {
        return false;
    }

    default boolean isAnonymous() {
        return false;
    }

    /** Whether one of the authSources accepted the login, which need not name a user. */
    default boolean isFromSource() {
        return false;
    }

    /** Whether it depends on a password of the user. */
    default boolean isPassword() {
        return false;
    }
}
