package io.carillon.auth.remote;

import io.carillon.auth.AuthException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** What a failed call reveals about the service. */
public enum CallFailure {
    /** An error that may concern only this request. */
    ERROR,
    /** The service may be overloaded, or slow for only this request. */
    TIMEOUT,
    /** The service asks for fewer requests. */
    BUSY,
    /** A proxy got no response: the service is down, or crashed on this request. */
    GATEWAY,
    UNREACHABLE;

    private static final class Cause extends Exception {
        private static final long serialVersionUID = 1L;
        private final CallFailure kind;

        Cause(CallFailure kind) {
            super(null, null, false, false);
            this.kind = kind;
        }
    }

    public static CallFailure ofStatus(int status) {
        return switch (status) {
            case 429, 503 -> BUSY;
            case 408, 504 -> TIMEOUT;
            case 404, 502 -> GATEWAY;
            default -> ERROR;
        };
    }

    public static CallFailure of(@Nullable Throwable error) {
        return switch (error) {
            case null -> ERROR;
            case Cause cause -> cause.kind;
            case ConnectException _, UnknownHostException _, SSLHandshakeException _ -> UNREACHABLE;
            case TimeoutException _, HttpTimeoutException _ -> TIMEOUT;
            default -> of(error.getCause());
        };
    }

    /** An exception for which {@link #of} returns this kind. */
    public AuthException exception(String message) {
        return new AuthException(message, new Cause(this));
    }

    /** Whether other requests would certainly fail too. */
    public boolean concernsAllRequests() {
        return this == BUSY || this == UNREACHABLE;
    }
}
