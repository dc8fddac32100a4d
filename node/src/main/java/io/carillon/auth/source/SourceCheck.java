package io.carillon.auth.source;

import io.carillon.auth.AuthResult;
import io.carillon.auth.CredentialCheck;
import io.carillon.auth.FailedAttempts;
import io.carillon.auth.Identity;
import io.carillon.auth.Login;
import io.carillon.auth.LoginAttempt;
import io.carillon.config.auth.SourceConfig;
import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.ReasonCode;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Authenticates clients at an {@link AuthSource}. */
@AnyThread
public final class SourceCheck implements CredentialCheck {
    private final AuthSource source;
    private final InstantSource clock;
    private final FailedAttempts failures;
    private final boolean othersFollow;
    private final boolean allowsAnonymous;
    private final List<String> keyFields;
    private final boolean checksName;

    public SourceCheck(
            AuthSource source,
            InstantSource clock,
            FailedAttempts failures,
            boolean othersFollow,
            boolean allowsAnonymous) {
        this.source = source;
        this.clock = clock;
        this.failures = failures;
        this.othersFollow = othersFollow;
        this.allowsAnonymous = allowsAnonymous;
        SourceConfig.Backend backend = source.config().backend();
        List<String> fields = backend.loginFields().orElseThrow();
        keyFields =
                Stream.concat(fields.stream(), backend.superuserFields().stream())
                        .distinct()
                        .toList();
        checksName = fields.contains("username");
    }

    @Override
    public String name() {
        return source.config().path();
    }

    @Override
    public void check(Login login, Consumer<Optional<AuthResult.Final>> result) {
        if (!login.hasCredentials() && allowsAnonymous) {
            result.accept(Optional.empty());
            return;
        }
        RequestValues values = RequestValues.of(login);
        String key = values.cacheKey(keyFields);
        LoginAnswer known = source.logins().cached(key);
        if (known != null && !hasExpired(known)) {
            result.accept(verdict(login, known));
            return;
        }
        LoginAttempt attempt = attempt(login);
        AuthResult.Refused limited = failures.refusal(attempt);
        if (limited != null) {
            result.accept(Optional.of(limited));
            return;
        }
        var _ =
                source.logins()
                        .fetch(key, () -> source.backend().login(values))
                        .whenComplete(
                                (answer, error) -> {
                                    if (error != null) {
                                        result.accept(
                                                Optional.of(
                                                        new AuthResult.Refused(
                                                                ReasonCode.SERVER_UNAVAILABLE,
                                                                name() + " is unavailable")));
                                        return;
                                    }
                                    Optional<AuthResult.Final> verdict = verdict(login, answer);
                                    if (answer.result() == LoginAnswer.Result.ALLOW) {
                                        failures.succeeded(attempt);
                                    } else if (verdict.isPresent()) {
                                        failures.add(attempt);
                                    }
                                    result.accept(verdict);
                                });
    }

    /** Many services answer a wrong password with a status that means no opinion. */
    @Override
    public void rejectedAsUnknown(Login login) {
        if (login.password() != null) {
            failures.add(attempt(login));
        }
    }

    private LoginAttempt attempt(Login login) {
        return LoginAttempt.of(
                login,
                Objects.requireNonNullElse(verifiedName(login), login.clientId()),
                login.password());
    }

    private boolean hasExpired(LoginAnswer answer) {
        Instant expiry = answer.grant().expiry();
        return expiry != null && !clock.instant().isBefore(expiry);
    }

    /** A name that the source never saw must not get the rights or sessions of that user. */
    private @Nullable String verifiedName(Login login) {
        return checksName && !"".equals(login.userName()) ? login.userName() : null;
    }

    private Optional<AuthResult.Final> verdict(Login login, LoginAnswer answer) {
        return switch (answer.result()) {
            case ALLOW ->
                    hasExpired(answer)
                            ? refused("returned an expire_at in the past", answer)
                            : Optional.of(
                                    new AuthResult.Accepted(
                                            new Identity(
                                                    login.clientId(),
                                                    verifiedName(login),
                                                    login.certificate(),
                                                    login.address(),
                                                    login.listener(),
                                                    answer.grant(),
                                                    new SourceProof(
                                                            source.config(), answer.rules()))));
            case DENY ->
                    othersFollow && source.config().passesDenials()
                            ? Optional.empty()
                            : refused("denied the login", answer);
            case IGNORE ->
                    othersFollow || allowsAnonymous
                            ? Optional.empty()
                            : refused("does not know the client", answer);
        };
    }

    private Optional<AuthResult.Final> refused(String cause, LoginAnswer answer) {
        return Optional.of(
                new AuthResult.Refused(
                        ReasonCode.BAD_USER_NAME_OR_PASSWORD,
                        name() + " " + cause + " (" + answer.detail() + ")"));
    }
}
