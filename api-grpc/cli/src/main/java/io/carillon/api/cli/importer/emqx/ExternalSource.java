package io.carillon.api.cli.importer.emqx;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.carillon.api.cli.importer.ImportPlan;
import io.carillon.api.cli.importer.Json;
import io.carillon.api.cli.importer.SourceSettings;
import io.carillon.api.cli.importer.acl.Placeholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Translates an HTTP or PostgreSQL authenticator or authorizer of EMQX 5. */
final class ExternalSource {
    private static final String COMMON =
            "mechanism backend type enable ssl pool_size connect_timeout precondition ";
    private static final String HTTP =
            "method url headers body request_timeout enable_pipelining max_inactive max_retries retry_interval pool_type";
    private static final String POSTGRES =
            "server database username password query password_hash_algorithm auto_reconnect disable_prepared_statements";
    private static final String FIELDS =
            "username|clientid|peerhost|peerport|cert_common_name|cert_subject|cert_pem|";
    private static final Map<String, String> CONSTANTS =
            Map.of("proto_name", "MQTT", "mountpoint", "", "zone", "default");
    private static final Pattern OWN_HEADER =
            Pattern.compile("(?i)connection|keep-alive|content-length");
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9})(ms|s|m|h|d|)");

    private final JsonObject config;
    private final boolean login;
    private final SourceSettings source;
    private final List<String> unsupported = new ArrayList<>();

    private ExternalSource(JsonObject config, boolean login, SourceSettings source) {
        this.config = config;
        this.login = login;
        this.source = source;
    }

    /** The new source's name; empty if it is of another kind or cannot be translated. */
    static Optional<String> authenticator(JsonObject config, ImportPlan plan) {
        return Json.text(config, "mechanism").equals("password_based")
                ? translate(config, Json.text(config, "backend"), true, 0, plan)
                : Optional.empty();
    }

    static Optional<String> authorizer(JsonObject config, JsonObject cache, ImportPlan plan) {
        boolean cached =
                Json.flag(cache, "enable", true)
                        && !(cache.get("excludes") instanceof JsonArray topics
                                && !topics.isEmpty());
        return translate(
                config,
                Json.text(config, "type"),
                false,
                cached ? millis(cache, "ttl", 60_000) : 0,
                plan);
    }

    private static Optional<String> translate(
            JsonObject config, String type, boolean login, long cacheMillis, ImportPlan plan) {
        boolean http = type.equals("http");
        if (!http && !type.equals("postgresql")) {
            return Optional.empty();
        }
        String section = login ? "authentication." : "authorization.sources.";
        plan.restrictions().requireKnown(config, section, COMMON + (http ? HTTP : POSTGRES));
        if (!Json.text(config, "precondition").isEmpty()) {
            plan.restrictions()
                    .refuse(
                            section + "precondition",
                            "limits whom the source decides on, and has no equivalent");
        }
        SourceSettings source = new SourceSettings(type + (login ? "-login" : "-acl"), plan);
        source.cacheMillis(login ? "loginCache" : "aclCache", cacheMillis);
        ExternalSource reader = new ExternalSource(config, login, source);
        if (http) {
            reader.http();
        } else {
            reader.postgres();
        }
        if (!reader.unsupported.isEmpty()) {
            plan.findings()
                    .dropped(
                            "auth source",
                            section + type,
                            "not supported: " + String.join(", ", reader.unsupported));
            return Optional.empty();
        }
        // Returned rules may use ${cert_common_name}.
        plan.settings().put("auth.certificate.attributes", "cert_common_name=cn");
        return Optional.of(source.commit());
    }

    private void http() {
        String request = login ? "login" : "acl";
        String url = template(Json.text(config, "url"), text -> text);
        if (!url.matches("https?://[^/?$@]+([/?].*)?")) {
            unsupported.add("a url without a fixed host");
        }
        boolean get = Json.text(config, "method").equalsIgnoreCase("get");
        JsonObject headers = Json.object(config, "headers");
        boolean form = get;
        for (String name : headers.keySet()) {
            String value = Json.text(headers, name);
            form |= name.equalsIgnoreCase("content-type") && value.contains("form-urlencoded");
            if (!name.matches("(?i)(?!host$)[\\w-]+")) {
                unsupported.add("the header " + name);
            } else if (!OWN_HEADER.matcher(name).matches()) {
                source.set("http." + request + ".headers." + name, template(value, text -> text));
            }
        }
        JsonObject fields = Json.object(config, "body");
        String body = form ? form(fields) : template(fields.toString(), text -> text);
        source.url(
                request,
                get && !body.isEmpty() ? url + (url.contains("?") ? "&" : "?") + body : url);
        if (get) {
            source.set("http." + request + ".method", "get");
        } else if (!body.isEmpty()) {
            source.set("http." + request + ".body", body);
        }
        source.timeoutMillis(millis(config, "request_timeout", 5_000));
        if (url.startsWith("https:")) {
            tls();
        }
    }

    private String form(JsonObject fields) {
        return fields.keySet().stream()
                .map(
                        name ->
                                template(name, SourceSettings::encode)
                                        + "="
                                        + template(Json.text(fields, name), SourceSettings::encode))
                .collect(Collectors.joining("&"));
    }

    private void postgres() {
        JsonObject ssl = Json.object(config, "ssl");
        boolean encrypted = Json.flag(ssl, "enable", false);
        boolean verified =
                encrypted
                        && (Json.text(ssl, "verify").equals("verify_peer") || ssl.has("certfile"));
        List<String> options = new ArrayList<>();
        if (encrypted && !verified) {
            options.add("sslmode=require");
        }
        if (Json.flag(config, "disable_prepared_statements", false)) {
            options.add("prepareThreshold=0");
        }
        source.database(
                Json.text(config, "server"),
                Json.text(config, "database"),
                Json.text(config, "username"),
                Json.text(config, "password"),
                options.isEmpty() ? "" : "?" + String.join("&", options));
        if (verified) {
            tls();
        }
        source.set("postgres.poolSize", Math.clamp(Json.number(config, "pool_size", 8), 1, 1_000));
        String query = Json.text(config, "query").replaceAll("\\A~|~\\z", "").strip();
        if (query.isEmpty()) {
            unsupported.add("an empty query");
        }
        source.set(
                login ? "postgres.loginQuery" : "postgres.aclQuery", template(query, text -> text));
        if (login) {
            hash(Json.object(config, "password_hash_algorithm"));
        }
    }

    private void hash(JsonObject algorithm) {
        String name = Json.text(algorithm, "name");
        String hash =
                switch (name) {
                    case "" -> "sha256";
                    case "bcrypt" -> "auto";
                    case "pbkdf2" -> "pbkdf2-" + Json.text(algorithm, "mac_fun");
                    default -> name;
                };
        if (!hash.matches("auto|plain|md5|(pbkdf2-)?sha(256|512)?")) {
            unsupported.add("the hash " + hash);
        }
        source.set("postgres.hash", hash.endsWith("sha") ? hash + "1" : hash);
        if (name.equals("pbkdf2")) {
            source.set("postgres.iterations", Json.number(algorithm, "iterations", 4_096));
        }
        if (algorithm.has("salt_position")) {
            source.set(
                    "postgres.saltPosition",
                    Json.text(algorithm, "salt_position").replace("disable", "none"));
        }
    }

    private void tls() {
        JsonObject ssl = Json.object(config, "ssl");
        source.set("tls.enabled", true);
        source.tlsFile("ca", Json.text(ssl, "cacertfile"));
        source.tlsFile("certificate", Json.text(ssl, "certfile"));
        source.tlsFile("privateKey", Json.text(ssl, "keyfile"));
        if (!Json.text(ssl, "verify").equals("verify_peer")) {
            source.needs(
                    "tls.ca",
                    "the server's certificate is now verified; set this if its CA is private");
        }
    }

    private String template(String text, UnaryOperator<String> escape) {
        String[] parts = Placeholders.BRACES.splitWithDelimiters(text, -1);
        return IntStream.range(0, parts.length)
                .mapToObj(i -> i % 2 == 0 ? escape.apply(parts[i]) : placeholder(parts[i]))
                .collect(Collectors.joining());
    }

    private String placeholder(String text) {
        String field =
                text.substring(2, text.length() - 1).replaceFirst("^client_attrs\\.", "attr.");
        String constant = CONSTANTS.get(field);
        if (constant != null) {
            return config.has("query") ? "'" + constant + "'" : constant;
        }
        if (!field.matches(
                FIELDS + (login ? "password" : "action|topic|qos|retain|access|attr\\.[\\w-]+"))) {
            unsupported.add(text + " (replace it with its value)");
        }
        return "${" + field + "}";
    }

    private static long millis(JsonObject object, String field, long absent) {
        Matcher parts = DURATION.matcher(Json.text(object, field));
        return parts.matches()
                ? Long.parseLong(parts.group(1))
                        * switch (parts.group(2)) {
                            case "s" -> 1_000;
                            case "m" -> 60_000;
                            case "h" -> 3_600_000;
                            case "d" -> 86_400_000;
                            default -> 1;
                        }
                : absent;
    }
}
