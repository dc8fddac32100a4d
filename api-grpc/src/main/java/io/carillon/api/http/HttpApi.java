package io.carillon.api.http;

import com.google.protobuf.Message;
import io.carillon.api.ChangeHeader;
import io.carillon.api.TenantHeader;
import io.carillon.api.access.AdminLogin;
import io.carillon.api.access.Caller;
import io.carillon.api.access.ForwardingHeaders;
import io.carillon.api.access.Role;
import io.carillon.api.access.SignOnService;
import io.carillon.api.access.TrustedProxies;
import io.carillon.api.v1.CommandRequest;
import io.carillon.timing.RateLimiter;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/**
 * Serves requests. Any thread; blocks.
 *
 * <pre>
 *   rate ─▶ a file? ─▶ origin ─▶ route ─▶ log-in ─▶ body ─▶ role ─▶ the service ─▶ JSON or events
 * </pre>
 */
final class HttpApi {
    /** The protobuf package whose services are served. */
    static final String PACKAGE = "carillon.admin.v1.";

    /** The budget for all bodies that are read at once, or for a single larger one. */
    private static final int BODIES_BYTES = 16 << 20;

    /** A file of 16 MiB, as over gRPC, in Base64 and with the other fields. */
    private static final int IMPORT_BYTES_MAX = (16 << 20) / 3 * 4 + (4 << 10);

    private final int bodyBytesMax;
    private final Semaphore bodies;

    /** A large import may run for minutes, and must not take the budget of publishes. */
    private final Semaphore largeImports = new Semaphore(IMPORT_BYTES_MAX);

    private final RateLimiter rate;

    /**
     * Publishes have the limits of messages. Failed ones are limited here, as each may be logged.
     */
    private final RateLimiter failedPublishes;

    private final TrustedProxies proxies;
    private final Map<String, ServerMethodDefinition<?, ?>> calls = new HashMap<>();
    private final List<Route> routes;
    private final List<Route> publishRoutes;
    private final SignOnRoutes signOn;

    HttpApi(HttpSettings settings, SignOnService signOn, List<ServerServiceDefinition> services) {
        this.bodyBytesMax = settings.bodyBytesMax();
        this.bodies = new Semaphore(Math.max(BODIES_BYTES, bodyBytesMax));
        this.signOn = new SignOnRoutes(signOn);
        this.proxies = settings.proxies();
        this.rate = new RateLimiter(settings.requestRate(), settings.requestRate(), 1 << 12);
        this.failedPublishes =
                new RateLimiter(settings.requestRate(), settings.requestRate(), 1 << 12);
        for (ServerServiceDefinition service : services) {
            for (ServerMethodDefinition<?, ?> method : service.getMethods()) {
                String name = method.getMethodDescriptor().getFullMethodName();
                if (name.startsWith(PACKAGE)) {
                    calls.put(name.substring(PACKAGE.length()), method);
                }
            }
        }
        this.routes =
                Route.all(calls.keySet()).stream()
                        .filter(each -> calls.containsKey(each.call()))
                        .toList();
        this.publishRoutes = routes.stream().filter(Route::publishes).toList();
    }

    void serve(Exchange exchange) throws IOException {
        HttpRequest request = exchange.request();
        InetSocketAddress peer = exchange.connection().remote();
        Metadata credentials = credentials(request.headers());
        InetAddress client = proxies.client(peer, credentials).getAddress();
        boolean publishes = publishes(request);
        Runnable failed =
                () -> {
                    if (publishes) {
                        var _ = failedPublishes.tryAcquire(client, System.nanoTime());
                    }
                };
        try {
            checkRate(client, publishes);
            Url url = Url.of(request.uri());
            if (url.path().startsWith(SignOnRoutes.PREFIX)) {
                signOn.serve(exchange, url.path(), proxies.describe(peer, credentials));
                return;
            }
            Optional<Route> route =
                    route(publishes ? publishRoutes : routes, request.method(), url.path());
            if (route.isEmpty()) {
                exchange.answer(file(request, url.path()));
                return;
            }
            Origins.check(request.headers());
            call(route.get(), url, credentials, exchange, failed);
        } catch (HttpProblem e) {
            failed.run();
            if (request.uri().startsWith(Route.PREFIX)) {
                e.audit(
                        request.method() + " " + request.uri().split("\\?", 2)[0],
                        exchange.caller(),
                        proxies.describe(peer, credentials));
            }
            exchange.answer(e.response());
        }
    }

    private boolean publishes(HttpRequest request) {
        String path = request.uri().split("\\?", 2)[0];
        return publishRoutes.stream()
                .anyMatch(each -> each.verb().equals(request.method()) && each.matches(path));
    }

    private void checkRate(InetAddress client, boolean publishes) throws HttpProblem {
        long now = System.nanoTime();
        if (publishes ? failedPublishes.isExhausted(client, now) : !rate.tryAcquire(client, now)) {
            throw new HttpProblem(
                    Status.Code.RESOURCE_EXHAUSTED,
                    "too many %s from %s; retry later, or raise admin.http.requestRate"
                            .formatted(
                                    publishes ? "failed publishes" : "requests",
                                    client.getHostAddress()));
        }
    }

    private static Optional<Route> route(List<Route> candidates, HttpMethod verb, String path)
            throws HttpProblem {
        List<Route> found = candidates.stream().filter(each -> each.matches(path)).toList();
        Optional<Route> route =
                found.stream()
                        .filter(each -> each.verb().equals(verb))
                        .max(Comparator.comparingInt(Route::specificity));
        if (route.isEmpty() && !found.isEmpty()) {
            String verbs =
                    found.stream()
                            .map(each -> each.verb().name())
                            .distinct()
                            .collect(Collectors.joining(", "));
            throw new HttpProblem(
                            HttpResponseStatus.METHOD_NOT_ALLOWED,
                            Status.Code.UNIMPLEMENTED,
                            "this route takes " + verbs + ", not " + verb)
                    .withHeader("allow", verbs);
        }
        return route;
    }

    private static FullHttpResponse file(HttpRequest request, String path)
            throws IOException, HttpProblem {
        boolean reads =
                request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
        if (reads && HttpUtil.getContentLength(request, 0L) > 0) {
            throw HttpProblem.invalid("this route takes no body; remove it");
        }
        Optional<FullHttpResponse> file =
                reads ? ConsoleFiles.find(path, request.headers()) : Optional.empty();
        return file.orElseThrow(
                () ->
                        new HttpProblem(
                                Status.Code.NOT_FOUND,
                                "no route for "
                                        + request.method()
                                        + " "
                                        + path
                                        + "; /api/v1/openapi.json lists all routes"));
    }

    private void call(
            Route route, Url url, Metadata credentials, Exchange exchange, Runnable failed)
            throws IOException, HttpProblem {
        ServerMethodDefinition<?, ?> method = Objects.requireNonNull(calls.get(route.call()));
        HttpHeaders headers = exchange.request().headers();
        Url fields =
                route.takesTenantHeader(LocalCall.requestType(method))
                        ? url.withTenantIn(credentials)
                        : url;
        try (LocalCall call = LocalCall.begin(method, credentials, attributes(exchange))) {
            boolean largeImport = isLargeImport(route, exchange);
            Message request;
            try (var memory = new BodyReservation(largeImport ? largeImports : bodies)) {
                byte[] body = exchange.body(largeImport ? IMPORT_BYTES_MAX : bodyBytesMax, memory);
                request = JsonRequests.read(route, fields, headers, body, call.newRequest());
                call.ask(request);
                exchange.warn(call.warning());
            }
            try {
                JsonResponses.write(route, request, call, exchange);
            } catch (HttpProblem e) {
                if (!(request instanceof CommandRequest
                        && e.isTimeout())) { // a silent fleet is no abuse
                    failed.run();
                }
                exchange.answer(e.response()); // the service has audited the call
            }
        }
    }

    /** Whether an admin imports more users than fit in a body; throws if they are too many. */
    private boolean isLargeImport(Route route, Exchange exchange) throws HttpProblem {
        Caller caller = exchange.caller();
        long length = HttpUtil.getContentLength(exchange.request(), 0L);
        if (!route.call().equals("UserService/ImportUsers")
                || length <= bodyBytesMax
                || caller == null
                || caller.role() != Role.ADMIN) {
            return false;
        }
        if (length > IMPORT_BYTES_MAX) {
            throw HttpProblem.tooLarge(
                    IMPORT_BYTES_MAX, "split the file, or use carillonctl user import");
        }
        return true;
    }

    /** The headers that {@link AdminLogin} reads. */
    private static Metadata credentials(HttpHeaders headers) {
        Metadata metadata = new Metadata();
        String authorization = headers.get(HttpHeaderNames.AUTHORIZATION);
        if (authorization != null) {
            metadata.put(AdminLogin.AUTHORIZATION, authorization);
        }
        for (Metadata.Key<String> key :
                List.of(
                        TrustedProxies.FORWARDED_FOR,
                        AdminLogin.PROBE,
                        ChangeHeader.KEY,
                        TenantHeader.KEY)) {
            headers.getAll(key.name()).forEach(value -> metadata.put(key, value));
        }
        if (ForwardingHeaders.find(headers.names()) != null) {
            metadata.put(
                    Metadata.Key.of("forwarded", Metadata.ASCII_STRING_MARSHALLER), "for=unknown");
        }
        return metadata;
    }

    private static Attributes attributes(Exchange exchange) {
        AdminHttpConnection connection = exchange.connection();
        Attributes.Builder attributes =
                Attributes.newBuilder()
                        .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, connection.remote())
                        .set(AdminLogin.ON_LOGIN, exchange::authenticated);
        connection
                .tls()
                .ifPresent(session -> attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session));
        if (Origins.namesThisHost(exchange.request().headers())) {
            attributes.set(AdminLogin.PEER_USER, connection::peerUser);
        }
        return attributes.build();
    }
}
