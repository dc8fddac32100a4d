package io.carillon.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.GZIPOutputStream;

/**
 * As much of Kubernetes' API as Helm asks before it would install or upgrade the chart: what kinds
 * there are, and a few objects.
 */
final class EmptyKubernetes implements AutoCloseable {
    private static final Map<String, List<String>> KINDS =
            Map.of(
                    "v1", List.of("Secret", "Service", "ConfigMap", "ServiceAccount", "Pod"),
                    "apps/v1", List.of("StatefulSet"),
                    "policy/v1", List.of("PodDisruptionBudget"),
                    "networking.k8s.io/v1", List.of("NetworkPolicy"));

    private static final String SECRETS = "/api/v1/namespaces/" + Chart.NAMESPACE + "/secrets";

    private final Map<String, Object> answers = new ConcurrentHashMap<>();
    private final HttpServer server;

    EmptyKubernetes() throws IOException {
        answers.put("/version", Map.of("major", "1", "minor", "35", "gitVersion", "v1.35.0"));
        answers.put("/api", Map.of("kind", "APIVersions", "versions", List.of("v1")));
        answers.put(
                "/apis",
                Map.of(
                        "kind",
                        "APIGroupList",
                        "groups",
                        KINDS.keySet().stream()
                                .filter(version -> version.contains("/"))
                                .map(EmptyKubernetes::group)
                                .toList()));
        KINDS.forEach(
                (version, kinds) ->
                        answers.put(
                                (version.contains("/") ? "/apis/" : "/api/") + version,
                                Map.of(
                                        "kind",
                                        "APIResourceList",
                                        "groupVersion",
                                        version,
                                        "resources",
                                        kinds.stream().map(EmptyKubernetes::resource).toList())));
        answers.put(SECRETS, Map.of("kind", "SecretList", "apiVersion", "v1", "items", List.of()));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    private static Object group(String groupVersion) {
        Map<String, String> version = Map.of("groupVersion", groupVersion, "version", "v1");
        return Map.of(
                "name",
                groupVersion.substring(0, groupVersion.indexOf('/')),
                "versions",
                List.of(version),
                "preferredVersion",
                version);
    }

    private static Object resource(String kind) {
        String name = kind.toLowerCase(Locale.ROOT);
        return Map.of(
                "name",
                name.endsWith("y") ? name.substring(0, name.length() - 1) + "ies" : name + "s",
                "kind",
                kind,
                "namespaced",
                true,
                "verbs",
                List.of("get", "list", "create", "patch"));
    }

    /** The chart has been installed, by an earlier release of it. */
    void hasRelease() throws IOException {
        String release =
                """
                {"name": "carillon", "namespace": "%s", "version": 1, "info": {"status": "deployed"},
                 "chart": {"metadata": {"name": "carillon", "version": "0.1.0", "apiVersion": "v2"}}}
                """
                        .formatted(Chart.NAMESPACE);
        ByteArrayOutputStream zipped = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(zipped)) {
            zip.write(release.getBytes(UTF_8));
        }
        Base64.Encoder base64 = Base64.getEncoder();
        Object secret =
                secret(
                        "sh.helm.release.v1.carillon.v1",
                        Map.of(
                                "owner", "helm",
                                "name", "carillon",
                                "status", "deployed",
                                "version", "1"),
                        Map.of(
                                "release",
                                base64.encodeToString(base64.encode(zipped.toByteArray()))));
        answers.put(
                SECRETS,
                Map.of("kind", "SecretList", "apiVersion", "v1", "items", List.of(secret)));
    }

    /** There is a secret that the chart has made. */
    void hasSecret(String name, Map<String, String> data) {
        Map<String, String> labels = Map.of("app.kubernetes.io/managed-by", "Helm");
        answers.put(SECRETS + "/" + name, secret(name, labels, data));
    }

    /** The chart's StatefulSet is there, with three nodes and a claim for each. */
    void hasNodesWithVolumes() {
        answers.put(
                "/apis/apps/v1/namespaces/" + Chart.NAMESPACE + "/statefulsets/carillon",
                Map.of(
                        "kind",
                        "StatefulSet",
                        "apiVersion",
                        "apps/v1",
                        "metadata",
                        metadata("carillon", Map.of("app.kubernetes.io/managed-by", "Helm")),
                        "spec",
                        Map.of(
                                "replicas",
                                3,
                                "volumeClaimTemplates",
                                List.of(Map.of("metadata", Map.of("name", "data"))))));
    }

    private static Object secret(
            String name, Map<String, String> labels, Map<String, String> data) {
        return Map.of(
                "kind",
                "Secret",
                "apiVersion",
                "v1",
                "metadata",
                metadata(name, labels),
                "data",
                data);
    }

    private static Object metadata(String name, Map<String, String> labels) {
        return Map.of(
                "name",
                name,
                "namespace",
                Chart.NAMESPACE,
                "labels",
                labels,
                "annotations",
                Map.of(
                        "meta.helm.sh/release-name",
                        "carillon",
                        "meta.helm.sh/release-namespace",
                        Chart.NAMESPACE));
    }

    /** How Helm finds it. */
    String kubeConfig() {
        return """
        apiVersion: v1
        kind: Config
        current-context: test
        contexts: [{name: test, context: {cluster: test, user: test}}]
        clusters: [{name: test, cluster: {server: "http://127.0.0.1:%d"}}]
        users: [{name: test, user: {}}]
        """
                .formatted(server.getAddress().getPort());
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            Object known = answers.get(exchange.getRequestURI().getPath());
            JsonObject missing = new JsonObject();
            missing.addProperty("kind", "Status");
            missing.addProperty("apiVersion", "v1");
            missing.addProperty("status", "Failure");
            missing.addProperty("reason", "NotFound");
            missing.addProperty("code", 404);
            byte[] body = new Gson().toJson(known == null ? missing : known).getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(known == null ? 404 : 200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
