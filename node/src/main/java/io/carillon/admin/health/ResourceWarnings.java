package io.carillon.admin.health;

import static io.carillon.admin.health.Signal.metric;
import static io.carillon.admin.health.WarningRule.critical;
import static io.carillon.admin.health.WarningRule.warning;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;

import java.util.List;

/** Something expires or runs out. */
final class ResourceWarnings {
    private ResourceWarnings() {}

    static List<WarningRule> expiry() {
        return List.of(
                warning(
                        "CarillonCertificateEnds",
                        metric("carillon_tls_expiry_timestamp_seconds", "certificate")
                                .dueWithin(ofDays(14)),
                        "The certificate of {subject} is valid only until {time}.",
                        "Replace its files; the node reloads them."),
                warning(
                        "CarillonCrlExpiring",
                        metric("carillon_crl_expiry_timestamp_seconds", "listener")
                                .upcoming()
                                .and(
                                        metric("carillon_crl_renewal_timestamp_seconds", "listener")
                                                .dueWithin(ofDays(0))),
                        "A revocation list of listener {subject} is valid only until {time}.",
                        "Replace the file in tls.clientCrl; the node reloads it."),
                critical(
                        "CarillonCrlExpired",
                        metric("carillon_crl_expiry_timestamp_seconds", "listener")
                                .dueWithin(ofDays(0)),
                        "A revocation list of listener {subject} expired at {time}, so the clients of its CA are rejected.",
                        "Replace the file in tls.clientCrl; the node reloads it."),
                critical(
                        "CarillonSigningKeysExpiring",
                        metric("carillon_identity_provider_keys_age_seconds", "provider")
                                .above(12 * 3_600),
                        "The signing keys ({subject}) were not refreshed for 12 hours. After 24, all tokens are rejected.",
                        "Restore access to the identity provider; the log has the error."),
                warning(
                        "CarillonApiTokenExpiring",
                        metric("carillon_api_token_expiry_timestamp_seconds").dueWithin(ofDays(7)),
                        "An API token is valid only until {time}.",
                        "Find it with carillonctl token list, replace it, and revoke it."),
                warning(
                        "CarillonClockWrong",
                        metric("carillon_clock_ahead_seconds")
                                .where(seconds -> Math.abs(seconds) >= 1),
                        "The system clock differs from cluster time by {value} s.",
                        "Run NTP on all hosts."));
    }

    static List<WarningRule> capacity() {
        return List.of(
                critical(
                        "CarillonDiskFull",
                        usableBytes().below(0),
                        "Free disk space is below storage.diskFreeMin, so messages that must be stored are rejected.",
                        "Free space or enlarge the disk; carillonctl session list --sort bytes shows the largest queues."),
                warning(
                        "CarillonDiskFills",
                        usableBytes()
                                .above(0)
                                .join(
                                        usableBytes().delta(ofHours(6)),
                                        (left, change) -> left + 4 * change)
                                .below(0)
                                .lasting(ofHours(1)),
                        "At the rate of the last 6 hours, the disk will be full within a day.",
                        "Enlarge the disk, or remove what grows: queues, retained messages or other files."),
                warning(
                        "CarillonQueueBudgetRunsOut",
                        metric("carillon_queue_budget_left_seconds", "client").below(12 * 3_600),
                        "The queue of {subject} exhausts its disk budget within 12 hours.",
                        "Bring the consumer back, delete its session, or raise storage.queueBudget."),
                warning(
                        "CarillonStreamCutBack",
                        metric("carillon_stream_dropped_total").increase(ofMinutes(10)).above(0),
                        "Streams lost {value} messages early because the disk budget ran out.",
                        "Find them with carillonctl stream list -o wide; lower their maxBytes, or raise storage.queueBudget."),
                warning(
                        "CarillonDiskOvercommitted",
                        metric("carillon_disk_budget_reserved_bytes")
                                .join(
                                        metric("carillon_disk_budget_bytes"),
                                        (reserved, budget) -> reserved - budget)
                                .above(0),
                        "Streams reserve more than the disk budget, so they can fill the disk.",
                        "Lower the maxBytes of streams with whenFull: reject, enlarge the disk, or raise storage.queueBudget."),
                warning(
                        "CarillonFilesShort",
                        metric("process_files_open_files")
                                .percentOf(metric("process_files_max_files"))
                                .above(85),
                        "{value}% of the open file limit is in use.",
                        "Raise ulimit -n (LimitNOFILE) and restart the node."));
    }

    private static Signal usableBytes() {
        return metric("carillon_disk_free_bytes")
                .join(metric("carillon_disk_free_min_bytes"), (free, min) -> free - min);
    }
}
