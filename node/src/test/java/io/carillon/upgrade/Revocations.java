package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.carillon.api.access.TokenFile;
import io.carillon.api.v1.PublishRequest;
import io.carillon.testing.AdminCalls;
import io.carillon.testing.Release;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;

/** A revoked user, with an invalidated API token and a session that was kept. */
final class Revocations implements Part {
    private static final String TOPIC = "managed/pump";
    private static final String TOKEN = "the token of a pump";
    private static final Login PUMP = Login.durable("pump").as("pump", Logins.PASSWORD);
    private static final String MANIFEST =
            """
            users:
              pump: {passwordHashes: ["HASH"]}
            tokens:
              pump: {role: publish, user: pump, sha256: "%s"}
            """;

    @Override
    public Release since() {
        return Release.FOURTH;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        nodes.apply("pumps", MANIFEST.formatted(TokenFile.sha256(TOKEN)));
        PacketClient pump = nodes.connect(PUMP);
        pump.subscribe(TOPIC);
        pump.disconnect();
        publishWithToken(nodes);
        nodes.command("user revoke pump --yes --reason", "stolen from hall 2");
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        nodes.awaitOutput("pump .*stolen from hall 2", "user revocations");
        assertTrue(nodes.tryToConnect(PUMP).answer().isError());

        nodes.command("user reinstate pump");
        PacketClient pump = nodes.connect(PUMP);
        pump.expectPayloads("queued");
        pump.disconnect();
        StatusRuntimeException refusal =
                assertThrows(StatusRuntimeException.class, () -> publishWithToken(nodes));
        assertEquals(Status.Code.UNAUTHENTICATED, refusal.getStatus().getCode());
    }

    private static void publishWithToken(Nodes nodes) {
        try (AdminCalls pump = nodes.admin(TOKEN)) {
            pump.messages()
                    .publish(
                            PublishRequest.newBuilder()
                                    .setTopic(TOPIC)
                                    .setPayload(ByteString.copyFromUtf8("queued"))
                                    .setQos(1)
                                    .build());
        }
    }
}
