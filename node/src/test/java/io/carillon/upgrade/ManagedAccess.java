package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.api.access.TokenFile;
import io.carillon.api.v1.ListBansRequest;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.testing.AdminCalls;
import io.carillon.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Users, groups, ACL rules and API tokens in the metadata store. The later parts rely on its global
 * rule.
 */
final class ManagedAccess implements Part {
    private static final String TOKEN = "the token of a dashboard";
    private static final String EXPORT =
            "export --with-hashes --only groups,users,acl,access,tokens";
    private static final String MANIFEST =
            """
            apiVersion: carillon/v1
            groups:
              presses:
                description: Hall 2
                rules: [{allow: publish, topics: ["presses/%%u"], maxQos: 1}]
              retired: {disabled: true}
            users:
              press-7:
                password: {fromFile: password}
                groups: [presses]
                rules: [{deny: publish, topics: [managed/secret]}]
              press-8: {password: {fromFile: password}, disabled: true, description: Sold}
            acl:
              rules:
                - {allow: all, topics: ["managed/#"]}
                - {allow: subscribe, topics: ["$SYS/presence/#"]}
            access: {denyByDefault: true}
            tokens:
              dashboard: {role: read, sha256: "%s", expires: "2076-01-01T00:00:00Z"}
              press: {role: publish, user: press-7, description: Hall 2}
            """;

    @Override
    public Release since() {
        return Release.THIRD;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        Path manifest = nodes.folder().resolve("access.yaml");
        Files.writeString(manifest, MANIFEST.formatted(TokenFile.sha256(TOKEN)));
        Files.writeString(nodes.folder().resolve("password"), Logins.PASSWORD);
        nodes.command("apply --issue-tokens -f", manifest.toString());
    }

    /** By now the later parts have added their users. */
    @Override
    public void storeConnected(Nodes nodes) throws IOException {
        Files.writeString(exported(nodes), nodes.command(EXPORT));
    }

    /** Earlier releases do not mark the start and end of an export. */
    private static String unmarked(String export) {
        return export.replace("# carillonctl export: incomplete without its end marker\n", "")
                .replace("# end of export\n", "");
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        assertEquals(unmarked(Files.readString(exported(nodes))), unmarked(nodes.command(EXPORT)));
        assertTrue(nodes.tryToConnect(login("press-8")).answer().isError());
        PacketClient press = nodes.connect(login("press-7"));
        press.publish("presses/press-7", "allowed");
        for (String denied : List.of("presses/press-8", "managed/secret")) {
            Publish message = Samples.plain(denied, "denied", QoS.AT_LEAST_ONCE);
            press.send(new Publish(message.message(), message.qos(), false, false, 1));
            assertEquals(ReasonCode.NOT_AUTHORIZED, press.expect(Puback.class).reason(), denied);
        }
        press.disconnect();
        try (AdminCalls dashboard = nodes.admin(TOKEN)) {
            assertEquals(
                    3,
                    dashboard.bans().listBans(ListBansRequest.getDefaultInstance()).getBansCount());
        }
    }

    private static Login login(String user) {
        return Login.ofOneConnection(user).as(user, Logins.PASSWORD);
    }

    private static Path exported(Nodes nodes) {
        return nodes.folder().resolve("access.exported");
    }
}
