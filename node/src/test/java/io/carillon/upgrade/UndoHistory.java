package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.testing.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/** Owner labels, and the history of an apply that edited a group and of a user's deletion. */
final class UndoHistory implements Part {
    private static final Duration LONGEST_RETENTION = Duration.ofDays(366);
    private static final Login LATHE = Login.ofOneConnection("lathe").as("lathe", Logins.PASSWORD);
    private static final String GROUP =
            """
            groups:
              lathes: {rules: [{allow: publish, topics: [%s]}]}
            """;
    private static final String USER =
            """
            users:
              lathe:
                passwordHashes: ["HASH"]
                groups: [lathes]
                rules: [{allow: publish, topics: [lathes/own]}]
            """;

    @Override
    public Release since() {
        return Release.FOURTH;
    }

    @Override
    public List<String> settings(Path folder) {
        return List.of("admin.undoRetention=" + LONGEST_RETENTION.toDays() + "d");
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        nodes.apply("workshop", GROUP.formatted("lathes/before") + USER);
        nodes.apply("workshop", GROUP.formatted("lathes/after"));
        nodes.command("user remove lathe --yes");
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        String owned = nodes.command("export --only groups --owner workshop");
        assertTrue(owned.contains("lathes/after") && !owned.contains("presses"), owned);
        assertTrue(nodes.tryToConnect(LATHE).answer().isError());
        // No setting keeps the history longer. Making the archive again renews it.
        if (Instant.now().isBefore(nodes.storedAt().plus(LONGEST_RETENTION).minusSeconds(3_600))) {
            undoBoth(nodes);
        }
    }

    private static void undoBoth(Nodes nodes) throws IOException {
        String history = nodes.command("history groups.lathes -o json");
        List<String> ids =
                Pattern.compile("\"id\": ?\"([^\"]+)\"")
                        .matcher(history)
                        .results()
                        .map(id -> id.group(1))
                        .toList();
        assertEquals(2, ids.size(), history);
        nodes.command("undo users.lathe");
        nodes.command("undo " + ids.getFirst());

        PacketClient lathe = nodes.connect(LATHE);
        lathe.publish("lathes/own", "allowed");
        lathe.publish("lathes/before", "allowed");
        lathe.disconnect();
    }
}
