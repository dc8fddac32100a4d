package io.carillon.api.http;

import static io.netty.handler.codec.http.HttpMethod.DELETE;
import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.POST;

import io.netty.handler.codec.http.HttpMethod;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The way from a request to a call of the admin API.
 *
 * @param path below {@value #PREFIX}; a field of the request in braces takes all the rest
 * @param call as SERVICE/METHOD
 */
record Route(HttpMethod verb, String path, String call, Form form) {
    static final String PREFIX = "/api/v1/";

    /** How request and answer are written. */
    enum Form {
        /** The body is the call's request. */
        BODY,
        /** Path and query have its fields. */
        QUERY,
        /** The body is the payload; query and headers have the rest. */
        PUBLISH,
        /** The answer is the one retained message of a topic. */
        GET_RETAINED,
        /** An empty retained message is published. */
        DELETE_RETAINED
    }

    /** The routes that people expect, beside one for each call. */
    static final List<Route> PLAIN =
            List.of(
                    new Route(POST, "publish/{topic}", "MessageService/Publish", Form.PUBLISH),
                    new Route(POST, "publish", "MessageService/PublishBatch", Form.BODY),
                    query(GET, "subscribe/{filter}", "MessageService/Subscribe"),
                    query(GET, "subscriptions", "MessageService/ListSubscriptions"),
                    query(GET, "retained", "MessageService/ListRetained"),
                    new Route(
                            GET,
                            "retained/{topic}",
                            "MessageService/ListRetained",
                            Form.GET_RETAINED),
                    new Route(
                            DELETE,
                            "retained/{topic}",
                            "MessageService/Publish",
                            Form.DELETE_RETAINED),
                    query(GET, "clients", "ClientService/ListClients"),
                    query(GET, "clients/{clientId}", "ClientService/GetClient"),
                    query(DELETE, "clients/{clientId}", "ClientService/DisconnectClient"),
                    query(DELETE, "sessions/{clientId}", "ClientService/DeleteSession"),
                    query(GET, "queues/{clientId}", "ClientService/ListQueue"),
                    query(DELETE, "queues/{clientId}", "ClientService/PurgeQueue"),
                    query(GET, "explain", "DiagnosisService/Explain"),
                    query(GET, "trace", "DiagnosisService/Trace"),
                    query(GET, "cluster", "ClusterService/GetCluster"),
                    query(GET, "shards", "ClusterService/ListShards"),
                    query(GET, "bans", "BanService/ListBans"),
                    query(DELETE, "bans/{value}", "BanService/LiftBan"),
                    query(GET, "users", "UserService/ListUsers"),
                    query(DELETE, "users/{name}", "UserService/RemoveUser"),
                    query(GET, "sinks", "SinkService/ListSinks"),
                    query(GET, "dead-letters/{name}", "SinkService/ListDeadLetters"),
                    query(DELETE, "dead-letters/{name}", "SinkService/PurgeDeadLetters"),
                    query(GET, "bridges", "BridgeService/ListBridges"));

    private static Route query(HttpMethod verb, String path, String call) {
        return new Route(verb, path, call, Form.QUERY);
    }

    /** The plain routes, and one for each of the calls. */
    static List<Route> all(Collection<String> calls) {
        return Stream.concat(
                        PLAIN.stream(),
                        calls.stream().map(call -> new Route(POST, call, call, Form.BODY)))
                .toList();
    }

    /** The field that the path gives, if any. */
    Optional<String> field() {
        int brace = path.indexOf('{');
        return brace < 0
                ? Optional.empty()
                : Optional.of(path.substring(brace + 1, path.length() - 1));
    }

    /**
     * Whether a request's path is of this route.
     *
     * @param asked as it was sent
     */
    boolean matches(String asked) {
        return field().isEmpty()
                ? asked.equals(fixed())
                : asked.startsWith(fixed()) && asked.length() > fixed().length();
    }

    /** The beginning of all its paths. */
    String fixed() {
        return PREFIX + (field().isEmpty() ? path : path.substring(0, path.indexOf('{')));
    }
}
