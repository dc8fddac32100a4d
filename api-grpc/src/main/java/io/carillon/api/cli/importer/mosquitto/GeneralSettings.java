package io.carillon.api.cli.importer.mosquitto;

import io.carillon.api.cli.importer.ImportPlan;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the options that are about the whole broker. */
final class GeneralSettings {
    /** An option with a number, and the range of its key. Mosquitto's "no limit" is 0 or -1. */
    private record Limit(String option, String key, long min, long max, String unit) {}

    private static final List<Limit> LIMITS =
            List.of(
                    new Limit("max_inflight_messages", "mqtt.maxInflight", 1, 65_535, ""),
                    new Limit(
                            "max_queued_messages",
                            "mqtt.queue.maxMessages",
                            100_000,
                            100_000_000,
                            ""),
                    new Limit("max_queued_bytes", "mqtt.queue.maxBytes", 64L << 20, 1L << 40, ""),
                    new Limit("max_keepalive", "mqtt.keepAliveMax", 1, 65_535, "s"));

    private final Options options;
    private final ImportPlan plan;

    private GeneralSettings(Options options, ImportPlan plan) {
        this.options = options;
        this.plan = plan;
    }

    static void translate(ConfFile conf, ImportPlan plan) {
        GeneralSettings settings = new GeneralSettings(conf.general(), plan);
        LIMITS.forEach(settings::limit);
        settings.packetSize();
        settings.flag("retain_available", "mqtt.retained.enabled");
        settings.flag("queue_qos0_messages", "mqtt.queue.qos0WhileOffline");
        settings.flag("allow_zero_length_clientid", "mqtt.allowEmptyClientId");
        conf.general()
                .number("max_qos")
                .ifPresent(qos -> settings.set("max_qos", "mqtt.maxQos", Math.clamp(qos, 0, 2)));
        conf.general()
                .number("sys_interval")
                .ifPresent(
                        seconds ->
                                settings.set(
                                        "sys_interval",
                                        "sys.interval",
                                        seconds <= 0 ? "off" : Math.min(seconds, 86_400) + "s"));
        settings.sessionExpiry();
        settings.anonymous(conf.listeners().size());
        // In Mosquitto a session is whose who has its client id.
        plan.settings().put("auth.takeover", "any");
    }

    /**
     * Queues get no less than Carillon's defaults: Mosquitto's are small as they are in memory, and
     * don't count what is in flight.
     */
    private void limit(Limit limit) {
        options.number(limit.option())
                .ifPresent(
                        given -> {
                            long value =
                                    given <= 0
                                            ? limit.max()
                                            : Math.clamp(given, limit.min(), limit.max());
                            plan.settings()
                                    .put(
                                            limit.key(),
                                            limit.unit().isEmpty() ? value : value + limit.unit());
                            if (given <= 0 || value == given) {
                                plan.findings().imported("setting", limit.option());
                            } else {
                                plan.findings()
                                        .changed(
                                                "setting",
                                                limit.option(),
                                                limit.key() + " is " + value);
                            }
                        });
    }

    private void packetSize() {
        for (String option : List.of("message_size_limit", "max_packet_size")) {
            options.number(option)
                    .ifPresent(
                            bytes -> {
                                if (bytes <= 0) {
                                    plan.findings()
                                            .changed(
                                                    "setting",
                                                    option,
                                                    "there is a limit here: mqtt.maxPacketSize");
                                } else {
                                    // The first is about the payload alone.
                                    long packet =
                                            option.equals("max_packet_size")
                                                    ? bytes
                                                    : bytes + 4_096;
                                    set(
                                            option,
                                            "mqtt.maxPacketSize",
                                            Math.clamp(packet, 1_024, 268_435_460));
                                }
                            });
        }
    }

    private void flag(String option, String key) {
        options.flag(option).ifPresent(value -> set(option, key, value));
    }

    private void sessionExpiry() {
        plan.settings().put("mqtt.sessionExpiryMax", "never");
        options.line("persistent_client_expiration")
                .ifPresent(
                        line -> {
                            Matcher time =
                                    Pattern.compile("(\\d{1,9})([shdwmy])")
                                            .matcher(Options.firstWord(line));
                            if (!time.matches()) {
                                throw line.wrong("a number with h, d, w, m or y");
                            }
                            Duration unit =
                                    switch (time.group(2)) {
                                        case "s" -> Duration.ofSeconds(1);
                                        case "h" -> Duration.ofHours(1);
                                        case "d" -> Duration.ofDays(1);
                                        case "w" -> Duration.ofDays(7);
                                        case "m" -> Duration.ofDays(30);
                                        default -> Duration.ofDays(365);
                                    };
                            Duration life = unit.multipliedBy(Long.parseLong(time.group(1)));
                            set(
                                    line.key(),
                                    "mqtt.sessionExpiryMax",
                                    life.isZero() || life.toDays() >= 49_709
                                            ? "never"
                                            : life.toSeconds() + "s");
                        });
    }

    /** Carillon has one policy for all listeners: the strictest. */
    private void anonymous(int listeners) {
        List<Boolean> said = options.lines("allow_anonymous").stream().map(Options::flag).toList();
        boolean perListener = options.flag("per_listener_settings").orElse(false);
        if (perListener) {
            plan.findings()
                    .changed(
                            "setting",
                            "per_listener_settings",
                            "all listeners share users and rules; anonymous clients get in only if all let them");
        }
        if (!said.isEmpty()) {
            set(
                    "allow_anonymous",
                    "auth.allowAnonymous",
                    perListener
                            ? !said.contains(false) && said.size() >= listeners
                            : said.getLast());
        } else if (listeners > 0) {
            plan.settings().put("auth.allowAnonymous", false);
            plan.findings()
                    .changed(
                            "setting",
                            "allow_anonymous",
                            "is not set, and taken as false, as since Mosquitto 2.0");
        }
    }

    private void set(String option, String key, Object value) {
        plan.settings().put(key, value);
        plan.findings().imported("setting", option);
    }
}
