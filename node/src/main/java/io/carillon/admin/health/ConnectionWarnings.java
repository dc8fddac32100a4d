package io.carillon.admin.health;

import static io.carillon.admin.health.Signal.metric;
import static io.carillon.admin.health.WarningRule.critical;
import static io.carillon.admin.health.WarningRule.warning;
import static java.time.Duration.ofMinutes;

import java.util.List;

/** Clients cannot connect. */
final class ConnectionWarnings {
    private ConnectionWarnings() {}

    static List<WarningRule> rules() {
        return List.of(
                critical(
                        "CarillonOverloaded",
                        metric("carillon_overload").above(0),
                        "The node is overloaded and rejects new clients.",
                        "Find the load with carillonctl top; add CPU, memory or nodes."),
                warning(
                        "CarillonConnectionsRefused",
                        metric("carillon_connections_over_limit_total")
                                .as("connection limit")
                                .plus(
                                        metric("carillon_accept_failures_total")
                                                .as("operating system error"))
                                .plus(metric("carillon_sessions_refused_total").as("session quota"))
                                .increase(ofMinutes(5))
                                .above(0),
                        "Connections rejected in the last 5 minutes ({subject}): {value}.",
                        "The log names the limit. Raise it, or add nodes."),
                critical(
                        "CarillonLoginsFailing",
                        metric("carillon_connects_unavailable_total")
                                .increase(ofMinutes(5))
                                .and(
                                        metric("carillon_connects_unavailable_total")
                                                .increase(ofMinutes(2))
                                                .join(
                                                        metric(
                                                                        "carillon_connects_total",
                                                                        "outcome",
                                                                        "accepted")
                                                                .as("")
                                                                .increase(ofMinutes(2)),
                                                        (failed, accepted) -> failed - accepted)
                                                .above(0)),
                        "Logins that failed with server unavailable or busy in the last 5 minutes: {value}.",
                        "The log names the cause. Check the identity provider, the authentication webhook and the quorum."),
                warning(
                        "CarillonLoginsRejected",
                        rejected()
                                .above(49)
                                .percentOf(
                                        rejected()
                                                .plus(
                                                        metric(
                                                                        "carillon_connects_total",
                                                                        "outcome",
                                                                        "accepted")
                                                                .as("")
                                                                .increase(ofMinutes(10))))
                                .above(90),
                        "{value}% of the connection attempts in the last 10 minutes were rejected.",
                        "The log names the cause. Check certificates, and recent changes with carillonctl history."),
                warning(
                        "CarillonIdentityProviderDown",
                        metric("carillon_identity_provider_up", "provider").below(1),
                        "The last request to the identity provider ({subject}) failed.",
                        "The log has the error. Check the provider, and DNS, TLS and firewalls on the way to it."),
                warning(
                        "CarillonMetadataStale",
                        metric("carillon_metadata_stale_shards").above(0).lasting(ofMinutes(1)),
                        "Shards whose users and tokens cannot be confirmed, and are rejected: {value}.",
                        "Restore their leaders; see carillonctl shard list."));
    }

    private static Signal rejected() {
        return metric("carillon_connects_total", "outcome", "refused")
                .plus(metric("carillon_tls_failures_total"))
                .plus(metric("carillon_proxy_refusals_total"))
                .as("")
                .join(
                        metric("carillon_connects_unavailable_total").as(""),
                        (all, unavailable) -> all - unavailable)
                .increase(ofMinutes(10));
    }
}
