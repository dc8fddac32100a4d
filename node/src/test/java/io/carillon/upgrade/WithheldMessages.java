package io.carillon.upgrade;

import io.carillon.mqtt.packet.QoS;
import io.carillon.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Two sessions with messages that they may not read: one client has lost its access, the other
 * never had it. Each has messages that were withheld during a connection, and one that was queued
 * afterwards.
 */
final class WithheldMessages implements Part {
    private static final String SECRET = "managed/flat/secret";
    private static final String OPEN = "managed/flat/open";
    private static final Login ACCESS_LOST = login("access-lost");
    private static final Login NEVER_ALLOWED = login("never-allowed");
    private static final List<Login> BOTH = List.of(ACCESS_LOST, NEVER_ALLOWED);
    private static final String MANIFEST =
            """
            users:
              access-lost: {passwordHashes: ["HASH"]}
              never-allowed: {passwordHashes: ["HASH"]}
            """;
    private static final String LISTENER = "tenants";
    private static final String ACL =
            """
            user access-lost
            topic read managed/flat/#
            user never-allowed
            topic read managed/flat/open
            """;

    @Override
    public Release since() {
        return Release.FOURTH;
    }

    /** Mosquitto's semantics grant a subscription that is wider than the permission. */
    @Override
    public List<String> settings(Path folder) throws IOException {
        Path acl = Files.writeString(folder.resolve("tenants.acl"), ACL);
        String prefix = "listeners." + LISTENER;
        return List.of(
                "acl.mosquittoSemantics=true",
                prefix + ".type=mqtt",
                prefix + ".bind=127.0.0.1:0",
                prefix + ".acl.file=" + acl);
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        nodes.apply("flats", MANIFEST);
        for (Login login : BOTH) {
            PacketClient client = nodes.connect(LISTENER, login);
            client.subscribe("managed/flat/#");
            client.disconnect();
        }
        assertOnlyOpenMessagesArrive(nodes);
        nodes.publish(SECRET, "before the denial");
        nodes.command("acl deny subscribe --user access-lost " + SECRET);
        PacketClient publisher = nodes.connect(Login.ofOneConnection("publisher"));
        publisher.publish(List.of(Samples.plain(SECRET, "after the denial", QoS.EXACTLY_ONCE)));
        publisher.disconnect();
        assertOnlyOpenMessagesArrive(nodes);
        withholdAndRestoreAnother(nodes);
        nodes.publish(SECRET, "while offline");
    }

    /** Uses up one of the packet identifiers for withheld messages. */
    private static void withholdAndRestoreAnother(Nodes nodes) throws IOException {
        nodes.command("acl deny subscribe --user access-lost managed/flat/other");
        nodes.publish("managed/flat/other", "other");
        assertOnlyOpenMessagesArrive(nodes);
        nodes.command("acl remove --user access-lost 2");
        PacketClient client = nodes.connect(LISTENER, ACCESS_LOST);
        client.expectPayloads("other");
        client.disconnect();
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        assertOnlyOpenMessagesArrive(nodes);

        nodes.command("acl remove --user access-lost 1");
        PacketClient restored = nodes.connect(LISTENER, ACCESS_LOST);
        restored.expectPayloads("before the denial", "after the denial", "while offline");
        restored.disconnect();
        nodes.awaitEmptyQueues(ACCESS_LOST.clientId());
        assertAGrantRevealsNothing(nodes);
    }

    private static void assertAGrantRevealsNothing(Nodes nodes) throws IOException {

        Files.writeString(
                nodes.folder().resolve("tenants.acl"), ACL + "topic read " + SECRET + "\n");
        nodes.command("acl reload");
        nodes.publish(SECRET, "after the grant");
        for (Login login : BOTH) {
            PacketClient client = nodes.connect(LISTENER, login);
            client.expectPayloads("after the grant");
            client.disconnect();
        }
    }

    private static void assertOnlyOpenMessagesArrive(Nodes nodes) throws IOException {
        nodes.publish(OPEN, "readable");
        for (Login login : BOTH) {
            PacketClient client = nodes.connect(LISTENER, login);
            client.expectPayloads("readable");
            client.disconnect();
        }
    }

    private static Login login(String user) {
        return Login.durable(user).as(user, Logins.PASSWORD);
    }
}
