package io.carillon.auth.jwt;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.jwt.SignedJWT;
import io.carillon.auth.AuthException;
import io.carillon.auth.AuthResult;
import io.carillon.auth.CredentialCheck;
import io.carillon.auth.FailedAttempts;
import io.carillon.auth.Login;
import io.carillon.auth.LoginAttempt;
import io.carillon.config.auth.JwtConfig;
import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.watch.Reloadable;
import java.nio.charset.StandardCharsets;
import java.security.Key;
import java.text.ParseException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Clients whose password is a token (JWT). What is no token at all is for other checks. */
@AnyThread
public final class TokenCheck implements CredentialCheck, Reloadable, AutoCloseable {
    /** Some seconds' worth: who waited for longer would have given up. Others may come back. */
    private static final int WAITING_MAX = 4_000;

    /** A tenth of a second's worth, or some of them. */
    private static final int THROTTLED_MAX = 500;

    /** Whom a token names is known only once it is verified; no user's name holds U+0000. */
    private static final String NOBODY = "\0";

    private final Set<JWSAlgorithm> algorithms;
    private final TokenRules rules;
    private final TokenKeys keys;
    private final DefaultJWSVerifierFactory verifiers = new DefaultJWSVerifierFactory();

    /** Verifying takes a tenth of a millisecond, or several: event loops have other clients. */
    private final ThreadPoolExecutor workers;

    /**
     * For addresses from which very many wrong tokens come: a right one is found among them, and
     * the others get no more than one thread.
     */
    private final ThreadPoolExecutor throttledWorker;

    private final FailedAttempts failures;

    /**
     * Reads keys that are in files, and blocks on that.
     *
     * @param failures by which it is known from where wrong tokens come
     * @throws AuthException if one of them is no good
     */
    public TokenCheck(JwtConfig config, InstantSource clock, FailedAttempts failures)
            throws AuthException {
        this.failures = failures;
        this.algorithms =
                config.algorithms().stream()
                        .map(JWSAlgorithm::parse)
                        .collect(Collectors.toUnmodifiableSet());
        this.rules = new TokenRules(config, clock);
        this.keys = TokenKeys.open(config);
        this.workers = threads(Runtime.getRuntime().availableProcessors(), WAITING_MAX, "token-");
        this.throttledWorker = threads(1, THROTTLED_MAX, "token-throttled-");
    }

    private static ThreadPoolExecutor threads(int count, int waitingMax, String name) {
        ThreadPoolExecutor threads =
                new ThreadPoolExecutor(
                        count,
                        count,
                        10,
                        TimeUnit.SECONDS,
                        new ArrayBlockingQueue<>(waitingMax),
                        Thread.ofPlatform().daemon().name(name, 0).factory());
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    @Override
    public String name() {
        return "auth.jwt";
    }

    @Override
    public void check(Login login, Consumer<Optional<AuthResult.Final>> answer) {
        byte[] password = login.password();
        if (password == null || !mayBeToken(password)) {
            answer.accept(Optional.empty());
            return;
        }
        boolean throttled = failures.hasManyFailures(login.address());
        try {
            (throttled ? throttledWorker : workers)
                    .execute(
                            () ->
                                    read(
                                            password,
                                            login,
                                            verdict -> answered(verdict, login, answer)));
        } catch (RejectedExecutionException e) {
            answer.accept(
                    Optional.of(
                            throttled
                                    ? failures.heldOff("too many invalid tokens from its address")
                                    : new AuthResult.Refused(
                                            ReasonCode.SERVER_BUSY,
                                            "too many tokens are awaiting verification")));
        }
    }

    private void answered(
            Optional<AuthResult.Final> verdict,
            Login login,
            Consumer<Optional<AuthResult.Final>> answer) {
        if (verdict.isPresent()
                && verdict.get() instanceof AuthResult.Refused refused
                && refused.reason() == ReasonCode.BAD_USER_NAME_OR_PASSWORD) {
            failures.add(LoginAttempt.of(login, NOBODY, login.password()));
        }
        answer.accept(verdict);
    }

    /** A quick look, which passes over passwords: base64url in three parts at least. */
    private static boolean mayBeToken(byte[] password) {
        int dots = 0;
        for (byte each : password) {
            if (each == '.') {
                dots++;
            } else if (!Character.isLetterOrDigit(each) && each != '-' && each != '_') {
                return false;
            }
        }
        return dots >= 2;
    }

    private void read(byte[] password, Login login, Consumer<Optional<AuthResult.Final>> answer) {
        JWT token;
        try {
            token = JWTParser.parse(new String(password, StandardCharsets.US_ASCII));
        } catch (ParseException | RuntimeException e) {
            answer.accept(Optional.empty());
            return;
        }
        if (!(token instanceof SignedJWT signed)
                || !algorithms.contains(signed.getHeader().getAlgorithm())) {
            // Source: RFC 8725, 3.1.
            String algorithm = String.valueOf(token.getHeader().getAlgorithm());
            answer.accept(
                    Optional.of(
                            TokenRules.refused(
                                    "its token has algorithm "
                                            + algorithm
                                            + ", which auth.jwt.algorithms does not allow")));
            return;
        }
        keys.of(signed.getHeader())
                .thenApply(trusted -> judge(signed, trusted, login))
                .exceptionally(
                        failure ->
                                TokenRules.refused(
                                        "its token cannot be verified: "
                                                + AuthException.describe(failure)))
                .thenAccept(verdict -> answer.accept(Optional.of(verdict)));
    }

    private AuthResult.Final judge(SignedJWT token, TrustedKeys trusted, Login login) {
        JWSHeader header = token.getHeader();
        if (trusted.entries().isEmpty()) {
            // Not its credentials' fault: it may come back with them.
            return new AuthResult.Refused(
                    ReasonCode.SERVER_UNAVAILABLE, "there are no keys to verify its token");
        }
        List<Key> keys = trusted.matching(header);
        if (keys.isEmpty()) {
            return TokenRules.refused("its token is signed by an unknown key " + header.getKeyID());
        }
        try {
            for (Key each : keys) {
                if (token.verify(verifiers.createJWSVerifier(header, each))) {
                    JWTClaimsSet claims = token.getJWTClaimsSet();
                    return claims == null
                            ? TokenRules.refused("its token holds no claims")
                            : rules.judge(claims, login);
                }
            }
            return TokenRules.refused("the signature of its token is wrong");
        } catch (JOSEException | ParseException e) {
            return TokenRules.refused("its token cannot be verified: " + e.getMessage());
        }
    }

    @Override
    public void reload() {
        keys.reload();
    }

    @Override
    public void close() {
        workers.shutdownNow();
        throttledWorker.shutdownNow();
        keys.close();
    }
}
