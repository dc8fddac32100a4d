package io.carillon.fleetday;

import io.carillon.fleetday.client.Fleet;
import io.carillon.testing.cluster.ClusterNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The stored users and ACL rules of the fleet, and whether its sessions exist. */
record Enrolment(Path directory) {
    private static final String USERS = "users.csv";
    private static final String SECRETS = "secrets.csv";

    private static final List<String> RULES =
            List.of(
                    "access set --anonymous deny --default deny --yes",
                    "acl allow publish data/%u status/%u --group devices",
                    "acl allow subscribe command/%u/# config/%u all --group devices",
                    "acl allow all # --group services");

    /** Whether an earlier run has created all users and sessions. */
    boolean isComplete() {
        return Files.exists(directory.resolve("enrolled"));
    }

    void complete() throws IOException {
        Files.writeString(directory.resolve("enrolled"), "");
    }

    void createUsers(FleetNodes nodes, int devices) throws IOException {
        Stream<String> rows =
                Stream.of(
                                Stream.of("name,groups"),
                                Fleet.serviceIds().map(id -> id + ",services"),
                                Fleet.deviceIds(devices).map(id -> id + ",devices"))
                        .flatMap(each -> each);
        Files.write(directory.resolve(USERS), rows.toList());
        ClusterNode node = nodes.node(0);
        nodes.carillonctl(node, "user import " + USERS + " --generate " + SECRETS);
        RULES.forEach(rule -> nodes.carillonctl(node, rule));
    }

    Map<String, String> passwords() throws IOException {
        Map<String, String> passwords = new HashMap<>();
        try (Stream<String> lines = Files.lines(directory.resolve(SECRETS))) {
            lines.map(line -> line.split(",", 2)).forEach(row -> passwords.put(row[0], row[1]));
        }
        return passwords;
    }
}
