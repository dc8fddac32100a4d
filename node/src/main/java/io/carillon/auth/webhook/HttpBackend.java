package io.carillon.auth.webhook;

import io.carillon.auth.AuthException;
import io.carillon.auth.SourceRules;
import io.carillon.auth.remote.RemoteService;
import io.carillon.auth.source.BlockingBackend;
import io.carillon.auth.source.LoginAnswer;
import io.carillon.auth.source.LoginAnswer.Result;
import io.carillon.auth.source.RequestValues;
import io.carillon.auth.source.UnsendableValue;
import io.carillon.config.auth.HttpSourceConfig;
import io.carillon.config.auth.RemoteConfig;
import io.carillon.config.auth.SourceConfig;
import io.carillon.config.schema.ServiceUrl;
import io.carillon.loop.AnyThread;
import io.carillon.remote.RemoteFiles;
import io.carillon.watch.Reloadable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks an existing HTTP service about logins and topics. */
@AnyThread
public final class HttpBackend extends BlockingBackend implements Reloadable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.auth.source");

    private final HttpSourceConfig config;
    private final SourceRules allowed;
    private final SourceRules denied;
    private volatile Connection connection;

    private record Connection(RemoteService service, List<String> header) {}

    /** Reads the source's files, and blocks on that. Sends nothing yet. */
    public HttpBackend(SourceConfig source, HttpSourceConfig config) throws AuthException {
        super(source);
        this.config = config;
        allowed = SourceRules.always(true, source.path() + " allows it");
        denied = SourceRules.always(false, source.path() + " denies it");
        connection = open(source, config);
    }

    private static Connection open(SourceConfig source, HttpSourceConfig config)
            throws AuthException {
        List<String> header =
                config.secretFile().isPresent()
                        ? List.of(WebhookCheck.header(config.secretFile().get()))
                        : List.of();
        URI url = URI.create(config.requests().findFirst().orElseThrow().url().render(_ -> "x"));
        try {
            return new Connection(
                    new RemoteService(
                            new RemoteConfig(
                                    url,
                                    Optional.empty(),
                                    source.timeoutMillis(),
                                    ServiceUrl.WEBHOOK),
                            source.tls().isPresent()
                                    ? RemoteFiles.context(source.tls().get())
                                    : null),
                    header);
        } catch (IOException e) {
            throw new AuthException(source.path() + ".tls: " + e.getMessage(), e);
        }
    }

    @Override
    protected LoginAnswer askLogin(RequestValues values) throws AuthException {
        if (config.response().isForMosquitto()
                && (values.login().userName() == null || values.login().password() == null)) {
            return LoginAnswer.of(
                    Result.IGNORE, "mosquitto-go-auth never asks without a user name and password");
        }
        LoginAnswer answer = send(config.login().orElseThrow(), values).login(source.path());
        return answer.result() == Result.ALLOW
                        && config.superuser().isPresent()
                        && send(config.superuser().get(), values).result() == Result.ALLOW
                ? answer.asSuperuser(source.path())
                : answer;
    }

    @Override
    protected SourceRules askRules(RequestValues values) throws AuthException {
        // Services for Mosquitto rely on it to keep such names away from them.
        if (config.response().isForMosquitto()
                && (values.get("username") + values.get("clientid"))
                        .chars()
                        .anyMatch(each -> each == '+' || each == '#')) {
            throw new UnsendableValue("the user name or client ID contains + or #");
        }
        return switch (send(config.acl().orElseThrow(), values).result()) {
            case ALLOW -> allowed;
            case DENY -> denied;
            case IGNORE -> SourceRules.NONE;
        };
    }

    private ServiceResponse send(HttpSourceConfig.Request template, RequestValues values)
            throws AuthException {
        Connection current = connection;
        try {
            HttpRequest.Builder builder = HttpRequests.build(template, values);
            if (!current.header().isEmpty()) {
                builder.setHeader(current.header().get(0), current.header().get(1));
            }
            HttpRequest request = builder.build();
            HttpResponse<String> response =
                    current.service()
                            .exchange(request)
                            .exceptionallyCompose(
                                    error ->
                                            wasIdleConnection(error)
                                                    ? current.service().exchange(request)
                                                    : CompletableFuture.failedFuture(error))
                            .join();
            return new ServiceResponse(config.response(), response.statusCode(), response.body());
        } catch (UnknownHostException e) {
            throw new AuthException("cannot resolve " + template.host(), e);
        }
    }

    /** The service may close a pooled connection just as it is reused. */
    private static boolean wasIdleConnection(Throwable error) {
        return error.getCause() instanceof IOException cause
                && !(cause instanceof ConnectException || cause instanceof HttpTimeoutException);
    }

    @Override
    public synchronized void reload() {
        try {
            Connection previous = connection;
            connection = open(source, config);
            CompletableFuture.delayedExecutor(source.timeoutMillis(), TimeUnit.MILLISECONDS)
                    .execute(previous.service()::close);
        } catch (AuthException e) {
            LOG.error("keeping the previous files of {}: {}", source.path(), e.getMessage());
        }
    }

    @Override
    public void close() {
        connection.service().close();
    }
}
