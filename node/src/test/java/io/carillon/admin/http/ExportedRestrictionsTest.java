package io.carillon.admin.http;

import static io.carillon.mqtt.packet.ReasonCode.NOT_AUTHORIZED;
import static io.carillon.mqtt.packet.ReasonCode.SUCCESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.testing.UserClient;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A broker that is set up from an export has the revocations and limits of the first. */
@Tag("slow")
final class ExportedRestrictionsTest extends AccessFixture {
    private String export(String... options) {
        return ctl.run(
                        Stream.concat(Stream.of("export"), Stream.of(options))
                                .toArray(String[]::new))
                .replaceFirst("exit 0$", "");
    }

    @Test
    void aSecondBrokerGetsThemAndPruningLiftsNoRevocation() throws Exception {
        start();
        String stolen = device("stolen");
        String kept = device("kept");
        command("is revoked", "user revoke stolen --reason burglary");
        command("Revoked", "cert revoke --serial 0123456789abcdef --reason lost");
        command("kept", "limit set --user kept --max-connections 1 --rate 5");
        String exported = export("--with-hashes");
        assertTrue(export("--owner", "team").contains("burglary"));

        folder = Files.createDirectory(folder.resolve("second"));
        start();
        command("5 changes applied", applying(exported));
        assertEquals(exported, export("--with-hashes"));
        command("No changes", applying(exported) + " --prune --owner team");
        command(
                "delete limits.user:kept\n1 change applied",
                applying("{revokedUsers: {}, revokedCertificates: {}, limits: {}}")
                        + " --prune --owner team");
        command("No changes", applying("{revokedUsers: {}, revokedCertificates: {}}") + " --prune");
        assertEquals(NOT_AUTHORIZED, login("stolen", stolen));
        assertEquals(SUCCESS, login("kept", kept));
        command("123456789abcdef.*lost", "cert revocations");
    }

    @Test
    void aRevokedDeviceIsRejectedByABrokerThatHasNoPasswordsYet() throws Exception {
        start();
        String stolen = device("stolen");
        command("is revoked", "user revoke stolen");
        String exported = export();

        folder = Files.createDirectory(folder.resolve("second"));
        start();
        command("changes applied", applying(exported));
        assertEquals(NOT_AUTHORIZED, login("stolen", stolen));
        assertEquals(SUCCESS, login("unverified", "pw"));
    }

    @Test
    void aRevocationAndANewPasswordNameTheConnectedClientsFirst() throws Exception {
        start();
        for (String action : List.of("password --generate", "revoke")) {
            String user = action.split(" ")[0];
            try (UserClient pump =
                    new UserClient(mqtt(), "pump", user, device(user), 0, null).accepted()) {
                command("pump .user " + user + ". is disconnected", "user " + action + " " + user);
                pump.expectRevoked();
            }
        }
    }

    @Test
    void aLimitIsReplacedAsAWholeAndTheApplyCanBeUndone() throws Exception {
        start();
        command("acme", "limit set --tenant acme --rate 5 --max-connections 2");
        String before = export();
        String applied =
                ctl.run(
                        applying(
                                        "limits: {'tenant:acme': {maxConnections: 3}, 'group:g': {bytesPerSecond: 9}}")
                                .split(" "));
        assertFalse(export().contains("messagesPerSecond"));
        command(
                "limits.tenant:acme",
                applied.replaceFirst("(?s).*carillonctl (undo \\S+).*", "$1"));
        assertEquals(before, export());
    }

    @Test
    void invalidEntriesChangeNothing() throws Exception {
        start();
        String before = export();
        for (String section :
                List.of(
                        "limits: {acme: {maxConnections: 1}}",
                        "limits: {'tenant:acme/': {maxConnections: 1}}",
                        "limits: {'user:a': {}}",
                        "limits: {'user:a': {maxConnections: 1, bytesPerSecond: -1}}",
                        "revokedCertificates: {ab: {scope: key}}",
                        "revokedCertificates: {" + "ab".repeat(32) + ": {}}")) {
            fails(2, "nothing was changed", applying("revokedUsers: {a: {}}\n" + section));
        }
        assertEquals(before, export());
    }

    @Test
    void anApplyRestoresAPrunedTokenButNotARevokedOne() throws Exception {
        start();
        String manifest = "tokens: {ci: {role: read, sha256: " + "ab".repeat(32) + "}}";
        command("create tokens.ci", applying(manifest));
        command("delete tokens.ci", applying("tokens: {}") + " --prune");
        command("create tokens.ci", applying(manifest));
        command("", "token revoke ci");
        fails(2, "was revoked", applying(manifest));
        fails(2, "was revoked", applying(manifest.replace("ci:", "renamed:")));
    }

    @Test
    void aRevocationCountsTheWillsThatItDrops() throws Exception {
        start();
        try (UserClient pump =
                new UserClient(mqtt(), "pump", "ann", device("ann"), 0, "status/pump").accepted()) {
            command(
                    "(?s)Removed 1 pending will.*keep their last value: status/pump",
                    "user revoke ann");
            pump.expectRevoked();
        }
    }
}
