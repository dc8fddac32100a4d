package io.carillon.api.cli.importer.mosquitto;

import io.carillon.api.cli.importer.ImportPlan;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Translates listeners. One that would be less guarded here is left out. */
final class ListenerSettings {
    private ListenerSettings() {}

    static void translate(ConfFile conf, ImportPlan plan) {
        for (Options listener : conf.listeners()) {
            translate(conf, listener, plan);
        }
    }

    private static void translate(ConfFile conf, Options options, ImportPlan plan) {
        Optional<Options.Line> line = options.line("listener").or(() -> options.line("port"));
        String[] words = line.map(Options.Line::value).orElse("1883").split("\\h+", -1);
        if (!words[0].matches("\\d{1,5}") || Integer.parseInt(words[0]) > 65_535) {
            throw line.orElseThrow().wrong("a port");
        }
        String host =
                words.length > 1 && !words[1].startsWith("#")
                        ? words[1]
                        : options.last("bind_address").orElse("0.0.0.0");
        String bind = (host.contains(":") ? "[" + host + "]" : host) + ":" + words[0];
        Optional<String> obstacle =
                words[0].equals("0")
                        ? Optional.of("Unix sockets")
                        : Stream.of(
                                        "mount_point",
                                        "psk_hint",
                                        "bind_interface",
                                        "use_subject_as_username")
                                .filter(
                                        key ->
                                                options.last(key)
                                                        .filter(value -> !value.equals("false"))
                                                        .isPresent())
                                .findFirst();
        if (obstacle.isPresent()) {
            options.dismiss();
            plan.findings()
                    .leftOut("listener", bind, "there is nothing like " + obstacle.get() + " here");
            return;
        }
        boolean tls = options.has("certfile");
        String type =
                (options.last("protocol").orElse("").startsWith("websockets") ? "ws" : "mqtt")
                        + (tls ? "s" : "");
        String name = type + "-" + words[0];
        for (int i = 2; plan.settings().containsKey("listeners." + name + ".bind"); i++) {
            name = type + "-" + words[0] + "-" + i;
        }
        plan.settings().put("listeners." + name + ".type", type);
        plan.settings().put("listeners." + name + ".bind", bind);
        if (tls) {
            tls(conf, options, "listeners." + name + ".tls.", plan);
        }
        if (type.startsWith("ws")) {
            plan.findings()
                    .changed(
                            "listener",
                            bind,
                            "serves only the path /mqtt; listeners.NAME.path names another");
        } else {
            plan.findings().imported("listener", bind);
        }
    }

    private static void tls(ConfFile conf, Options options, String prefix, ImportPlan plan) {
        Map<String, Object> settings = plan.settings();
        BiConsumer<String, String> file =
                (option, key) ->
                        options.last(option)
                                .ifPresent(name -> settings.put(prefix + key, conf.pathOf(name)));
        file.accept("certfile", "certificate");
        file.accept("keyfile", "privateKey");
        if (options.last("tls_version").orElse("").equals("tlsv1.3")) {
            settings.put(prefix + "protocols", "TLSv1.3");
        }
        if (options.flag("require_certificate").orElse(false)) {
            settings.put(prefix + "clientAuth", "required");
            file.accept("cafile", "clientCa");
            file.accept("crlfile", "clientCrl");
            // One key for all listeners: certificates name users only if they do so at each.
            boolean names = options.flag("use_identity_as_username").orElse(false);
            Object before =
                    settings.putIfAbsent("auth.certificate.userName", names ? "cn" : "none");
            if (before != null && before.equals("cn") != names) {
                settings.put("auth.certificate.userName", "none");
                plan.findings()
                        .changed(
                                "setting",
                                "use_identity_as_username",
                                "differs between listeners, and is off for all: see auth.certificate.userName");
            }
        }
    }
}
