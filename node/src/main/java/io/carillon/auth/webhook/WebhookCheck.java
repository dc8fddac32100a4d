package io.carillon.auth.webhook;

import io.carillon.auth.AuthException;
import io.carillon.auth.AuthResult;
import io.carillon.auth.CredentialCheck;
import io.carillon.auth.FailedAttempts;
import io.carillon.auth.Login;
import io.carillon.auth.LoginAttempt;
import io.carillon.auth.ProviderStatus;
import io.carillon.auth.remote.AnswerCache;
import io.carillon.auth.remote.CallLimiter;
import io.carillon.auth.remote.RemoteService;
import io.carillon.config.auth.WebhookConfig;
import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.text.TextFile;
import io.carillon.watch.Reloadable;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks a service about clients that show a user name or a password. */
@AnyThread
public final class WebhookCheck implements CredentialCheck, Reloadable, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.auth.webhook");

    private final WebhookConfig config;
    private final InstantSource clock;
    private final FailedAttempts failures;
    private final RemoteService service;
    private volatile String[] header;
    private volatile @Nullable String lastFailure;
    private final CallLimiter turns;
    private final AnswerReader reader;
    private volatile AnswerCache<Answer> answers;

    /**
     * Reads the files that are named, and blocks on that; asks nothing yet.
     *
     * @param failures who is held off, and not asked about
     * @throws AuthException if one of them is no good
     */
    public WebhookCheck(
            WebhookConfig config,
            InstantSource clock,
            FailedAttempts failures,
            Predicate<String> isRestrictedGroup)
            throws AuthException {
        this.config = config;
        this.clock = clock;
        this.failures = failures;
        this.reader = new AnswerReader(config, isRestrictedGroup);
        this.header =
                config.headerFile().isPresent() ? header(config.headerFile().get()) : new String[0];
        this.service = new RemoteService(config.service());
        this.turns =
                new CallLimiter(
                        config.callsMax(),
                        TimeUnit.MILLISECONDS.toNanos(config.service().timeoutMillis()),
                        System::nanoTime);
        this.answers =
                new AnswerCache<>(
                        TimeUnit.MILLISECONDS.toNanos(config.cacheMillis()),
                        config.cacheEntriesMax(),
                        System::nanoTime);
    }

    @Override
    public String name() {
        return "auth.http";
    }

    @Override
    public void check(Login login, Consumer<Optional<AuthResult.Final>> answer) {
        if (!login.hasCredentials()) {
            answer.accept(Optional.empty());
            return;
        }
        Question question;
        try {
            question = Question.about(login);
        } catch (CharacterCodingException e) {
            answer.accept(
                    Optional.of(
                            new AuthResult.Refused(
                                    ReasonCode.BAD_USER_NAME_OR_PASSWORD,
                                    "its password is not UTF-8, which auth.http requires")));
            return;
        }
        String hash = question.hash();
        AnswerCache<Answer> cache = answers;
        Answer known = cache.find(hash);
        if (known != null && known.holds(clock.instant())) {
            answer.accept(known.verdict(login, clock.instant()));
            return;
        }
        LoginAttempt attempt = attempt(login);
        AuthResult.Refused heldOff = failures.refusal(attempt);
        if (heldOff != null) {
            answer.accept(Optional.of(heldOff));
            return;
        }
        turns.take(
                () ->
                        service.post(question.json(), header)
                                .whenCompleteAsync(
                                        (response, failure) -> {
                                            turns.done();
                                            answer.accept(
                                                    verdict(
                                                            login,
                                                            attempt,
                                                            fresh -> cache.keep(hash, fresh),
                                                            response,
                                                            failure));
                                        },
                                        Thread::startVirtualThread),
                () -> answer.accept(silence("too many pending requests")));
    }

    public synchronized void invalidate() {
        answers = answers.emptyCopy();
    }

    public ProviderStatus status() {
        return new ProviderStatus(lastFailure, null);
    }

    private static LoginAttempt attempt(Login login) {
        String user = login.userName();
        return LoginAttempt.of(login, user == null ? "" : user, login.password());
    }

    private Optional<AuthResult.Final> verdict(
            Login login,
            LoginAttempt attempt,
            Consumer<Answer> keep,
            @Nullable HttpResponse<String> response,
            @Nullable Throwable failure) {
        if (response == null) {
            return silence(failure == null ? "nothing" : AuthException.describe(failure));
        }
        try {
            Answer answer = reader.read(response.statusCode(), response.body()).orElse(null);
            if (answer == null) {
                return silence(
                        "it answered with "
                                + response.statusCode()
                                + "; expected 200 and a JSON object with a result");
            }
            lastFailure = null;
            keep.accept(answer);
            switch (answer.result()) {
                case ALLOW -> failures.succeeded(attempt);
                case DENY -> failures.add(attempt);
                case IGNORE -> {}
            }
            return answer.verdict(login, clock.instant());
        } catch (AuthException e) {
            // Not an outage: with noAnswer: next, the client would escape its restrictions.
            lastFailure = e.getMessage();
            LOG.warn("invalid response from {}: {}", service, e.getMessage());
            return Optional.of(
                    new AuthResult.Refused(
                            ReasonCode.SERVER_UNAVAILABLE,
                            "the response of auth.http is invalid: " + e.getMessage()));
        }
    }

    private Optional<AuthResult.Final> silence(String cause) {
        lastFailure = cause;
        LOG.warn("no response from {}: {}", service, cause);
        return switch (config.silence()) {
            // Not its credentials' fault: it may come back with them.
            case DENY ->
                    Optional.of(
                            new AuthResult.Refused(
                                    ReasonCode.SERVER_UNAVAILABLE, "auth.http is unavailable"));
            case NEXT -> Optional.empty();
        };
    }

    /** The name and value of the header in a file. */
    public static String[] header(Path file) throws AuthException {
        try {
            String[] parts = TextFile.read(file).strip().split(":\\s*", 2);
            if (parts.length != 2) {
                throw new IllegalArgumentException("there is no colon");
            }
            // Says now what it would say of each request: some names are not for us to set.
            var _ = HttpRequest.newBuilder().header(parts[0], parts[1]);
            return parts;
        } catch (IllegalArgumentException _) { // its message quotes the value
            throw new AuthException(
                    file
                            + " is not one line NAME: VALUE, such as Authorization: Bearer ..., or names a reserved header such as Host");
        } catch (CharacterCodingException e) {
            throw new AuthException(file + " " + e.getMessage(), e);
        } catch (IOException e) {
            throw new AuthException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Ends it; what is under way gets no answer. */
    @Override
    public void close() {
        service.close();
    }

    @Override
    public void reload() {
        try {
            if (config.headerFile().isPresent()) {
                header = header(config.headerFile().get());
            }
        } catch (AuthException e) {
            LOG.error("keeping the previous auth.http header: {}", e.getMessage());
        }
    }
}
