package io.carillon.api.cli.importer.mosquitto;

import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.importer.ImportPlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates bridges. */
final class BridgeSettings {
    private static final int NAME_LENGTH_MAX = 28;

    private BridgeSettings() {}

    /** Returns which client ids are those of the bridges' own ends in Mosquitto. */
    static Predicate<String> translate(ConfFile conf, ImportPlan plan) {
        Predicate<String> own = _ -> false;
        for (Options bridge : conf.bridges()) {
            String name = bridge.last("connection").orElseThrow();
            Optional<String> localId =
                    bridge.last("local_clientid")
                            .or(() -> remote(bridge, "clientid").map(id -> "local." + id));
            own =
                    own.or(
                            id ->
                                    localId.map(id::equals)
                                            .orElse(
                                                    id.startsWith("local.")
                                                            && id.endsWith("." + name)));
            if (bridge.has("bridge_psk")) {
                bridge.dismiss();
                plan.findings()
                        .leftOut("bridge", name, "there is no TLS with pre-shared keys here");
            } else {
                translate(conf, bridge, freeName(name, plan), plan);
                plan.findings().imported("bridge", name);
            }
        }
        return own;
    }

    private static void translate(ConfFile conf, Options options, String name, ImportPlan plan) {
        Map<String, Object> keys = new LinkedHashMap<>();
        List<String> remotes =
                Stream.of("address", "addresses")
                        .flatMap(key -> options.all(key).stream())
                        .flatMap(Pattern.compile("\\h+")::splitAsStream)
                        .map(BridgeSettings::withPort)
                        .toList();
        if (remotes.isEmpty() || !options.has("topic")) {
            throw new Problem(
                    options.line("connection").orElseThrow().place()
                            + ": a bridge needs an address and a topic; add them");
        }
        keys.put("remotes", remotes);
        keys.put("topics", options.all("topic"));
        keys.put(
                "protocol",
                options.last("bridge_protocol_version").orElse("").equals("mqttv50")
                        ? "5"
                        : "3.1.1");
        remote(options, "clientid").ifPresent(id -> keys.put("clientId", id));
        remote(options, "username").ifPresent(user -> keys.put("userName", user));
        remote(options, "password")
                .ifPresent(
                        password ->
                                plan.files()
                                        .put(
                                                "bridges." + name + ".passwordFile",
                                                new ImportPlan.GeneratedFile(
                                                        name + ".password", password + "\n")));
        options.flag("cleansession").ifPresent(clean -> keys.put("cleanStart", clean));
        options.number("keepalive_interval")
                .ifPresent(seconds -> keys.put("keepAlive", Math.clamp(seconds, 5, 64_800) + "s"));
        if (options.has("bridge_cafile")
                || options.has("bridge_capath")
                || options.flag("bridge_tls_use_os_certs").orElse(false)) {
            keys.put("tls.enabled", true);
            Map.of(
                            "bridge_cafile",
                            "tls.ca",
                            "bridge_certfile",
                            "tls.certificate",
                            "bridge_keyfile",
                            "tls.privateKey")
                    .forEach(
                            (option, key) ->
                                    options.last(option)
                                            .ifPresent(file -> keys.put(key, conf.pathOf(file))));
            options.flag("bridge_insecure")
                    .ifPresent(insecure -> keys.put("tls.verifyHost", !insecure));
        }
        keys.forEach((key, value) -> plan.settings().put("bridges." + name + "." + key, value));
    }

    /** These options had no prefix once. */
    private static Optional<String> remote(Options options, String key) {
        return options.last("remote_" + key).or(() -> options.last(key));
    }

    /** Mosquitto takes what is behind the last colon for the port, also of IPv6 addresses. */
    private static String withPort(String address) {
        int colon = address.lastIndexOf(':');
        if (colon < 0) {
            return address + ":1883";
        }
        String host = address.substring(0, colon);
        return host.contains(":") && !host.startsWith("[")
                ? "[" + host + "]" + address.substring(colon)
                : address;
    }

    private static String freeName(String given, ImportPlan plan) {
        String plain =
                given.toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceFirst("^(?![a-z])", "bridge-");
        String stem = plain.substring(0, Math.min(plain.length(), NAME_LENGTH_MAX));
        String name = stem;
        for (int i = 2; plan.settings().containsKey("bridges." + name + ".remotes"); i++) {
            name = stem + "-" + i;
        }
        return name;
    }
}
