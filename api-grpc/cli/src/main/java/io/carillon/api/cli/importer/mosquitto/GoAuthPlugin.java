package io.carillon.api.cli.importer.mosquitto;

import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.importer.ImportPlan;
import io.carillon.api.cli.importer.Restrictions;
import io.carillon.api.cli.importer.SourceSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates the HTTP and PostgreSQL backends of mosquitto-go-auth, where any backend may allow.
 */
record GoAuthPlugin(ConfFile.Plugin plugin, ImportPlan plan) {
    private static final Pattern KNOWN =
            Pattern.compile(
                    String.join(
                            "|",
                            "backends|check_prefix|prefixes|strip_prefix|disable_superuser|exhaust_backend_first|retry_count|use_clientid_as_username",
                            "(log|cache|hasher|pg_hasher)(_.+)?|(auth|acl)_(cache|jitter)_seconds",
                            "http_(host|port|(getuser|superuser|aclcheck)_uri|with_tls|verify_peer|(response|params)_mode|timeout|user_agent|method|register)",
                            "pg_(host|port|user|password|dbname|(user|super|acl)query|ssl(mode|cert|key|rootcert)|connect_tries|max_life_time|register)",
                            "(files|jwt|redis|mysql|sqlite|mongo|grpc|js|ldap|plugin)_.+|password_path|acl_path"));

    boolean isSupported() {
        return plugin.path().matches(".*go[-_]auth[^/]*")
                && (backends().contains("http") || backends().contains("postgres"));
    }

    /** Idempotent, because each listener asks. */
    void translate(ConfFile conf) {
        if (plan.settings().containsKey("auth.order")) {
            return;
        }
        refuseUntranslatable(conf);
        List<String> order = new ArrayList<>();
        boolean authorizes = false;
        for (String backend : backends()) {
            boolean http = backend.equals("http");
            if (!http && !backend.equals("postgres")) {
                plan.findings()
                        .dropped(
                                "auth source",
                                backend,
                                "only the http and postgres backends are imported");
                continue;
            }
            List<String> checks =
                    new ArrayList<>(
                            list(
                                    value(
                                            http ? "http_register" : "pg_register",
                                            "user,superuser,acl")));
            if (isOn("disable_superuser") || !checks.contains("user")) {
                checks.remove("superuser");
            }
            SourceSettings source = new SourceSettings(backend, plan);
            source.set("nextOnDeny", backends().size() > 1);
            source.cacheMillis("loginCache", isOn("cache") ? millis("auth_cache_seconds", 30) : 0);
            source.cacheMillis("aclCache", isOn("cache") ? millis("acl_cache_seconds", 30) : 0);
            if (http) {
                http(source, checks);
            } else {
                postgres(source, checks);
            }
            authorizes |= checks.contains("acl");
            String name = source.commit();
            if (checks.contains("user")) {
                order.add(name);
            }
        }
        order.add("password");
        plan.settings().put("auth.order", order);
        if (!authorizes) {
            plan.restrictions()
                    .refuse(
                            "auth_opt_backends",
                            "only a backend that is not imported checks topics");
        }
        plan.findings()
                .changed(
                        "auth source",
                        "read access",
                        "is checked once for a subscription's filter, and not for each message");
    }

    private void refuseUntranslatable(ConfFile conf) {
        Restrictions restrictions = plan.restrictions();
        plugin.values().keySet().stream()
                .filter(key -> !KNOWN.matcher(key).matches())
                .forEach(key -> restrictions.unknown("auth_opt_" + key));
        Stream.of("check_prefix", "use_clientid_as_username")
                .filter(this::isOn)
                .forEach(
                        key ->
                                restrictions.refuse(
                                        "auth_opt_" + key,
                                        "changes who is checked, and has no equivalent"));
        boolean everywhere =
                conf.listeners().size() == 1
                        || (plugin.name().isEmpty() && plugin.owner().equals(conf.general()));
        if (!everywhere
                || conf.plugins().size() > 1
                || Stream.of(conf.general(), plugin.owner())
                        .anyMatch(scope -> scope.has("acl_file") || scope.has("password_file"))) {
            restrictions.refuse(
                    plugin.line().key(),
                    "mosquitto-go-auth translates exactly only as the sole source of all listeners");
        }
    }

    private void http(SourceSettings source, List<String> checks) {
        source.set("http.response", "go-auth-" + value("http_response_mode", "status"));
        source.timeoutMillis(millis("http_timeout", 5));
        if (checks.contains("user")) {
            request(
                    source,
                    "login",
                    required("http_getuser_uri"),
                    "username",
                    "password",
                    "clientid");
        }
        if (checks.contains("superuser") && has("http_superuser_uri")) {
            request(source, "superuser", required("http_superuser_uri"), "username");
        }
        if (checks.contains("acl")) {
            request(
                    source,
                    "acl",
                    required("http_aclcheck_uri"),
                    "username",
                    "clientid",
                    "topic",
                    "acc");
        }
        if (isOn("http_with_tls") && !isOn("http_verify_peer")) {
            source.needs(
                    "tls.ca",
                    "the server's certificate is now verified; set this if its CA is private");
        }
    }

    private void request(SourceSettings source, String name, String path, String... fields) {
        source.url(
                name,
                (isOn("http_with_tls") ? "https://" : "http://")
                        + required("http_host")
                        + (has("http_port") ? ":" + required("http_port") : "")
                        + path);
        String prefix = "http." + name + ".";
        if (value("http_params_mode", "json").equals("form")) {
            source.set(
                    prefix + "body",
                    Stream.of(fields)
                            .map("%1$s=${%1$s}"::formatted)
                            .collect(Collectors.joining("&")));
            return;
        }
        source.set(prefix + "method", value("http_method", "post").toLowerCase(Locale.ROOT));
        source.set(prefix + "headers.User-Agent", value("http_user_agent", "mosquitto"));
        source.set(
                prefix + "body",
                Stream.of(fields)
                        .map("\"%1$s\":\"${%1$s}\""::formatted)
                        .collect(Collectors.joining(",", "{", "}"))
                        .replace("\"${acc}\"", "${acc}"));
    }

    private void postgres(SourceSettings source, List<String> checks) {
        String mode = value("pg_sslmode", "verify-full");
        boolean verified = !List.of("disable", "require").contains(mode);
        source.database(
                value("pg_host", "localhost") + ":" + value("pg_port", "5432"),
                value("pg_dbname", ""),
                value("pg_user", ""),
                value("pg_password", ""),
                verified ? "" : "?sslmode=" + mode);
        if (verified) {
            source.set("tls.enabled", true);
            source.set("tls.verifyHost", !mode.equals("verify-ca"));
            source.tlsFile("ca", value("pg_sslrootcert", ""));
            source.tlsFile("certificate", value("pg_sslcert", ""));
            source.tlsFile("privateKey", value("pg_sslkey", ""));
            if (!has("pg_sslmode")) {
                source.needs(
                        "tls.enabled",
                        "is true, as since mosquitto-go-auth 2.0; turn it off if the database has no TLS");
            }
        }
        source.set(
                "postgres.base64Salt",
                !value("pg_hasher_salt_encoding", value("hasher_salt_encoding", ""))
                        .equals("utf-8"));
        if (checks.contains("user")) {
            source.set("postgres.loginQuery", query("pg_userquery"));
        }
        if (checks.contains("superuser") && has("pg_superquery")) {
            source.set("postgres.superuserQuery", query("pg_superquery"));
        }
        if (checks.contains("acl") && has("pg_aclquery")) {
            source.set("postgres.aclQuery", query("pg_aclquery"));
        }
    }

    private String query(String option) {
        return required(option).replace("$1", "${username}").replace("$2", "${acc}");
    }

    private List<String> backends() {
        return list(value("backends", ""));
    }

    private static List<String> list(String text) {
        return List.of(text.replace(" ", "").split(",", -1));
    }

    private boolean has(String option) {
        return !value(option, "").isEmpty();
    }

    private boolean isOn(String option) {
        return value(option, "").equals("true");
    }

    private long millis(String option, int seconds) {
        String text = value(option, "");
        return 1_000 * (text.matches("\\d{1,9}") ? Long.parseLong(text) : seconds);
    }

    private String required(String option) {
        if (!has(option)) {
            throw new Problem(
                    plugin.line().place() + ": the plugin needs auth_opt_" + option + "; add it");
        }
        return value(option, "");
    }

    private String value(String option, String absent) {
        return plugin.values().getOrDefault(option, absent).strip();
    }
}
