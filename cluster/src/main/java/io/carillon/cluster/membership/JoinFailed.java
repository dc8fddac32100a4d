package io.carillon.cluster.membership;

import org.jspecify.annotations.Nullable;

/** Thrown if this node cannot join the cluster. The message gives the cause and the next step. */
public final class JoinFailed extends Exception {
    private static final long serialVersionUID = 1;

    JoinFailed(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
