package io.carillon.node;

import io.carillon.auth.CredentialCheck;
import io.carillon.auth.EnhancedAuthenticator;
import io.carillon.auth.FailedAttempts;
import io.carillon.auth.password.HashPool;
import io.carillon.auth.password.LoginCounts;
import io.carillon.auth.password.PasswordCheck;
import io.carillon.auth.password.PasswordFile;
import io.carillon.auth.password.PasswordFileException;
import io.carillon.auth.scram.ScramAuthenticator;
import io.carillon.config.auth.PasswordConfig;
import io.carillon.node.deployment.StartException;
import io.carillon.watch.FileWatch;
import io.carillon.watch.Reloadable;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Log-ins with a password: the file of the users, and all ways to be checked against it.
 *
 * @param counts what becomes of them
 */
record PasswordLogins(
        PasswordFile file,
        FileWatch watch,
        HashPool pool,
        FailedAttempts failures,
        LoginCounts counts)
        implements Reloadable, AutoCloseable {
    private static final long LOOK_MILLIS = 1_000;

    /**
     * Reads the file, and has an eye on it.
     *
     * @param failures whose guesses are held off
     * @throws StartException if it can't be used
     */
    static PasswordLogins start(
            PasswordConfig config,
            FailedAttempts failures,
            LoginCounts counts,
            ScheduledExecutorService timer)
            throws StartException {
        PasswordFile file;
        try {
            file = PasswordFile.open(config.file());
        } catch (PasswordFileException e) {
            throw new StartException("auth.passwords.file can't be used: " + e.getMessage());
        }
        return new PasswordLogins(
                file,
                FileWatch.start(List.of(file.path()), timer, LOOK_MILLIS, file::reload),
                new HashPool(),
                failures,
                counts);
    }

    /**
     * By user name and password.
     *
     * @param othersFollow whether a later check may know users that the file doesn't have
     */
    CredentialCheck check(boolean othersFollow) {
        return new PasswordCheck(file, pool, failures, counts, othersFollow);
    }

    /** By enhanced authentication. */
    List<EnhancedAuthenticator> methods() {
        return List.of(
                new ScramAuthenticator("SHA-256", file, failures, counts),
                new ScramAuthenticator("SHA-512", file, failures, counts));
    }

    @Override
    public void reload() {
        watch.reload();
    }

    @Override
    public void close() {
        watch.close();
        pool.close();
    }
}
