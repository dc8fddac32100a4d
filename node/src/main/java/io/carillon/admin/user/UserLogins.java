package io.carillon.admin.user;

import io.carillon.admin.reply.Handlers;
import io.carillon.api.between.DescribeClients;
import io.carillon.api.between.FindLogins;
import io.carillon.api.between.FoundLogins;
import io.carillon.api.server.NodeFanOut;
import io.carillon.api.v1.Client;
import io.carillon.api.v1.RevokeUserResponse;
import io.carillon.net.ConnectionAdmin;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The MQTT connections and console sessions of a user name on all nodes. Blocks. */
public record UserLogins(NodeFanOut nodes, Predicate<String> isRevoked) {
    private static final int CLIENT_IDS_MAX = 100;

    private static final int OTHER_NAMES_MAX = 10;
    private static final String SIGN_ON = "sso:";

    /** Short, so that an unresponsive node does not delay a revocation for long. */
    private static final long TIMEOUT_MILLIS = 2_000;

    /** What the nodes have found. {@code willTopics} has one per will of the first clients. */
    record Found(FoundLogins logins, Set<String> missingNodes, List<String> willTopics) {}

    public static void register(
            Handlers handlers,
            ConnectionAdmin connections,
            Function<String, FoundLogins> adminLogins) {
        handlers.on(
                FindLogins.class,
                request ->
                        withConnections(
                                adminLogins.apply(request.getUser()),
                                request.getUser(),
                                connections));
    }

    private static FoundLogins withConnections(
            FoundLogins admin, String user, ConnectionAdmin connections) {
        FoundLogins.Builder found = admin.toBuilder();
        connections.forEach(
                client -> {
                    if (user.equals(client.userName())) {
                        found.setConnections(found.getConnections() + 1);
                        if (found.getClientIdsCount() < CLIENT_IDS_MAX) {
                            found.addClientIds(client.clientId());
                        }
                    }
                });
        return found.build();
    }

    Found find(String user) {
        var responses = nodes.ask(FindLogins.newBuilder().setUser(user).build(), TIMEOUT_MILLIS);
        FoundLogins.Builder all = FoundLogins.newBuilder();
        for (var response : responses.answers().values()) {
            FoundLogins part = response.getFoundLogins();
            all.setConnections(all.getConnections() + part.getConnections())
                    .setConsoleSessions(all.getConsoleSessions() + part.getConsoleSessions())
                    .addAllClientIds(part.getClientIdsList())
                    .addAllNames(part.getNamesList())
                    .addAllSettings(part.getSettingsList());
        }
        return new Found(
                all.build(), responses.refusals().keySet(), willTopics(all.getClientIdsList()));
    }

    private List<String> willTopics(List<String> clientIds) {
        if (clientIds.isEmpty()) {
            return List.of();
        }
        var request =
                DescribeClients.newBuilder()
                        .addAllClientIds(
                                clientIds.subList(0, Math.min(clientIds.size(), CLIENT_IDS_MAX)));
        return nodes.ask(request.build(), TIMEOUT_MILLIS).answers().values().stream()
                .flatMap(response -> response.getClientParts().getClientsList().stream())
                .filter(Client::hasWill)
                .collect(
                        Collectors.toMap(
                                Client::getClientId,
                                client -> client.getWill().getTopic(),
                                (first, _) -> first))
                .values()
                .stream()
                .sorted()
                .toList();
    }

    void report(Found found, RevokeUserResponse.Builder report) {
        FoundLogins logins = found.logins();
        report.setConnections(logins.getConnections())
                .setConsoleSessions(logins.getConsoleSessions())
                .addAllClientIds(
                        logins.getClientIdsList().stream().sorted().limit(CLIENT_IDS_MAX).toList())
                .addAllMatched(logins.getSettingsList().stream().distinct().toList())
                .addAllMissingNodes(found.missingNodes())
                .setConnectedWills(found.willTopics().size())
                .addAllWillTopics(found.willTopics().stream().distinct().toList());
        if (logins.getConnections() > 0) {
            report.addMatched("MQTT connections");
        }
        if (!found.willTopics().isEmpty()) {
            report.addWarnings(
                    "the wills of its clients are dropped, so these topics keep their last value, such as online: "
                            + String.join(", ", report.getWillTopicsList())
                            + (logins.getConnections() > CLIENT_IDS_MAX ? " and others" : "")
                            + "; correct a retained one with carillonctl retained set");
        }
        if (logins.getConsoleSessions() > 0) {
            report.addMatched("console sessions");
        }
        if (!found.missingNodes().isEmpty()) {
            report.addWarnings(
                    "the connections and console sessions on "
                            + String.join(", ", found.missingNodes())
                            + " could not be counted");
        }
    }

    /**
     * Warns of a user's other names. They are not revoked, because a person may be able to choose a
     * name at the provider, such as that of a device.
     */
    void reportOtherNames(
            String user, Stream<String> callerNames, RevokeUserResponse.Builder report) {
        List<String> others =
                Stream.concat(Stream.of(user), callerNames)
                        .filter(name -> name.startsWith(SIGN_ON))
                        .map(name -> name.substring(SIGN_ON.length()))
                        .filter(name -> !name.equals(user) && !isRevoked.test(name))
                        .distinct()
                        .limit(OTHER_NAMES_MAX)
                        .toList();
        for (String other : others) {
            report.addOtherNames(other)
                    .addWarnings(
                            "the identity provider also knows this person as %s, and MQTT clients of that name keep their access (%d connected); revoke that name too"
                                    .formatted(other, find(other).logins().getConnections()));
        }
    }
}
