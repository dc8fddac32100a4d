package io.carillon.auth.password;

import io.carillon.auth.AuthResult;
import io.carillon.auth.AuthResult.Accepted;
import io.carillon.auth.AuthResult.Refused;
import io.carillon.auth.CredentialCheck;
import io.carillon.auth.FailedAttempts;
import io.carillon.auth.Identity;
import io.carillon.auth.KeyedHash;
import io.carillon.auth.Login;
import io.carillon.auth.LoginAttempt;
import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.ReasonCode;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks user name and password against a file. A name that the file doesn't have takes as long as
 * one that it has, so that nobody can find out by the clock.
 */
@AnyThread
public final class PasswordCheck implements CredentialCheck {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.auth.password");
    private static final byte[] NO_PASSWORD = {};

    private final PasswordFile file;
    private final HashPool pool;
    private final FailedAttempts failures;
    private final LoginCounts counts;
    private final boolean othersFollow;
    private final KeyedHash keyed = new KeyedHash();

    /**
     * A check against that file.
     *
     * @param othersFollow whether a user that the file doesn't have may be known to a later check;
     *     else it is refused
     */
    public PasswordCheck(
            PasswordFile file,
            HashPool pool,
            FailedAttempts failures,
            LoginCounts counts,
            boolean othersFollow) {
        this.file = file;
        this.pool = pool;
        this.failures = failures;
        this.counts = counts;
        this.othersFollow = othersFollow;
    }

    @Override
    public String name() {
        return "passwords";
    }

    @Override
    public void check(Login login, Consumer<Optional<AuthResult.Final>> answer) {
        String name = login.userName();
        if (name == null) {
            answer.accept(Optional.empty());
            return;
        }
        byte[] password = login.password() == null ? NO_PASSWORD : login.password();
        Optional<User> user = file.users().find(name);
        // First of all: whoever guesses a user's password can't keep that user out.
        if (user.isPresent() && user.get().hasProven(password, keyed)) {
            counts.remembered().increment();
            answer.accept(Optional.of(accepted(login, user.get())));
            return;
        }
        Refused refusal = refusal(attempt(login, name, user, password), user.isPresent());
        if (refusal == null) {
            pool.run(
                    () -> answer.accept(hashed(login, name, password)),
                    () -> answer.accept(Optional.of(busy())));
        } else {
            answer.accept(Optional.of(refusal));
        }
    }

    private static LoginAttempt attempt(
            Login login, String name, Optional<User> user, byte[] password) {
        return LoginAttempt.of(
                login, name, user.map(known -> known.bind(password)).orElse(password));
    }

    /** Why a password is not hashed; null if it is. */
    private @Nullable Refused refusal(LoginAttempt attempt, boolean known) {
        // Others may know better than we did a minute ago.
        if ((known || !othersFollow) && failures.isRepeated(attempt)) {
            counts.refused().increment();
            return new Refused(
                    ReasonCode.BAD_USER_NAME_OR_PASSWORD,
                    "wrong password of user "
                            + attempt.user()
                            + ", the same as before: is there a device with an old one?");
        }
        return failures.refusal(attempt);
    }

    private Optional<AuthResult.Final> hashed(Login login, String name, byte[] password) {
        try {
            Users users = file.users();
            Optional<User> user = users.find(name);
            LoginAttempt attempt = attempt(login, name, user, password);
            // Again: of many attempts at once the first ones have failed by now.
            Refused refusal = refusal(attempt, user.isPresent());
            return refusal == null
                    ? judge(login, attempt, user, user.orElse(users.decoy(name)), password)
                    : Optional.of(refusal);
        } catch (RuntimeException e) {
            LOG.error("the password of {} could not be checked", name, e);
            return Optional.of(
                    new Refused(ReasonCode.UNSPECIFIED_ERROR, "its password can't be checked"));
        }
    }

    private Optional<AuthResult.Final> judge(
            Login login,
            LoginAttempt attempt,
            Optional<User> user,
            @Nullable User hashed,
            byte[] password) {
        long begin = System.nanoTime();
        boolean right = hashed != null && hashed.hasPassword(password);
        counts.checks().add(System.nanoTime() - begin);
        if (user.isPresent() && right) {
            user.get().prove(password, keyed);
            failures.succeeded(attempt);
            counts.accepted().increment();
            return Optional.of(accepted(login, user.get()));
        }
        if (user.isEmpty() && othersFollow) {
            return Optional.empty();
        }
        failures.add(attempt);
        counts.refused().increment();
        return Optional.of(
                new Refused(
                        ReasonCode.BAD_USER_NAME_OR_PASSWORD,
                        user.isPresent()
                                ? "wrong password of user " + attempt.user()
                                : "there is no user " + attempt.user() + " in " + file.path()));
    }

    private Accepted accepted(Login login, User user) {
        return new Accepted(Identity.of(user.name(), login, file.proof(user.name(), user.best())));
    }

    private Refused busy() {
        counts.busy().increment();
        return new Refused(
                ReasonCode.SERVER_BUSY,
                "more log-ins than this node can check: more processors or nodes help, or cheaper"
                        + " hashes");
    }
}
