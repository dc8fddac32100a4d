package io.carillon.sink.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.config.sink.HttpConfig;
import io.carillon.remote.RemoteFiles;
import io.carillon.sink.api.Position;
import io.carillon.sink.api.RecordRefused;
import io.carillon.sink.api.RetryLater;
import io.carillon.sink.api.SinkMessage;
import io.carillon.sink.api.SinkTarget;
import io.carillon.sink.api.TargetSetup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Posts messages to a web service, one request at a time. It keeps no position: at least once. */
public final class HttpTarget implements SinkTarget {
    private static final int ANSWER_BYTES_SHOWN = 300;
    private static final long RETRY_AFTER_MILLIS_MAX = Duration.ofHours(1).toMillis();

    /** Answers from 400 on that are not about the message: log-in, address, or the moment. */
    private static final Set<Integer> PASSING = Set.of(401, 403, 404, 405, 407, 408, 421, 425, 429);

    private final HttpClient client;
    private final HttpRequests requests;
    private final HttpConfig config;
    private final TargetSetup setup;

    public HttpTarget(HttpConfig config, TargetSetup setup) throws IOException {
        this.config = config;
        this.setup = setup;
        this.requests = new HttpRequests(config, setup);
        HttpClient.Builder builder =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(Duration.ofMillis(setup.timeoutMillis()));
        if (setup.login().tls().isPresent()) {
            builder.sslContext(RemoteFiles.context(setup.login().tls().get()));
        }
        this.client = builder.build();
    }

    @Override
    public Optional<Position> position() {
        return Optional.empty();
    }

    @Override
    public String write(List<SinkMessage> messages) throws RecordRefused, IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        HttpResponse<Void> response = send(requests.of(messages), body);
        int status = response.statusCode();
        String said =
                ("HTTP " + status + " " + body.toString(UTF_8).replaceAll("[\\p{Cntrl}\\s]+", " "))
                        .strip();
        if (status / 100 == 2) {
            return said;
        }
        if (status / 100 == 4 && !PASSING.contains(status)) {
            throw new RecordRefused(said, null);
        }
        String reason = config.address() + " answers " + said + advice(status);
        throw new RetryLater(
                reason,
                response.headers()
                        .firstValue("Retry-After")
                        .map(HttpTarget::delayMillis)
                        .orElse(0L));
    }

    private HttpResponse<Void> send(HttpRequest request, ByteArrayOutputStream body)
            throws IOException {
        Consumer<Optional<byte[]>> beginning =
                part ->
                        part.ifPresent(
                                bytes ->
                                        body.write(
                                                bytes,
                                                0,
                                                Math.min(
                                                        bytes.length,
                                                        ANSWER_BYTES_SHOWN - body.size())));
        try {
            // The client's own limit ends with the headers.
            return client.sendAsync(
                            request, HttpResponse.BodyHandlers.ofByteArrayConsumer(beginning))
                    .get(setup.timeoutMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            String reason =
                    e.getCause() instanceof ConnectException
                            ? "no connection"
                            : TargetSetup.reason(e);
            throw new IOException(config.address() + " is not reached: " + reason, e);
        } catch (TimeoutException e) {
            throw new IOException(
                    config.address() + " does not answer within " + setup.key("timeout"), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node stops");
        }
    }

    private String advice(int status) {
        if (status == 401 || status == 403) {
            return "; check " + setup.key("user") + " and its password";
        }
        return status / 100 == 3 || status == 404 || status == 405
                ? "; check " + setup.key("http.url")
                : "";
    }

    /** Seconds, or a date. Source: RFC 9110, section 10.2.3. */
    private static long delayMillis(String retryAfter) {
        try {
            long millis =
                    retryAfter.matches("\\d{1,9}")
                            ? Long.parseLong(retryAfter) * 1_000
                            : Duration.between(
                                            Instant.now(),
                                            ZonedDateTime.parse(
                                                    retryAfter,
                                                    DateTimeFormatter.RFC_1123_DATE_TIME))
                                    .toMillis();
            return Math.clamp(millis, 0, RETRY_AFTER_MILLIS_MAX);
        } catch (DateTimeParseException e) {
            return 0;
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
