package io.carillon.auth.oidc;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.auth.jwt.Verdict;

/** Why an administrator's login fails, with the next step. */
final class LoginErrors {
    private LoginErrors() {}

    static Verdict.Valid require(Verdict verdict) throws Refused {
        return switch (verdict) {
            case Verdict.Valid valid -> valid;
            case Verdict.Invalid(String cause) -> throw rejected(cause);
            case Verdict.Unavailable(String cause) -> throw unavailable(cause);
        };
    }

    static Refused rejected(String cause) {
        return new Refused(
                Code.UNAUTHENTICATED,
                "the login is rejected: " + cause + "; sign in again or request a new token");
    }

    static Refused unavailable(String cause) {
        return new Refused(
                Code.UNAVAILABLE,
                "the login cannot be checked: " + cause + "; try again, or use a local token");
    }
}
