package io.carillon.net.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.net.connection.DisconnectHistory.Ending;
import io.carillon.record.Principal;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A device's last disconnect survives the noise of other clients. */
final class DisconnectHistoryTest {
    private static final DisconnectHistory.Login LOGIN =
            new DisconnectHistory.Login(
                    Principal.ANONYMOUS,
                    "tcp",
                    InetSocketAddress.createUnresolved("device", 1),
                    0,
                    null);

    private final DisconnectHistory history = new DisconnectHistory();

    @Test
    void neitherAFlappingClientNorRejectedOnesDisplaceIt() {
        history.add(new Ending("pump", ReasonCode.PACKET_TOO_LARGE, "too large", 1, LOGIN));
        for (int i = 0; i < 2 * DisconnectHistory.CLIENTS_MAX; i++) {
            history.add(new Ending("flapping", ReasonCode.SUCCESS, "left", i, LOGIN));
            history.add(new Ending("scan-" + i, ReasonCode.NOT_AUTHORIZED, "unknown", i, null));
        }
        assertEquals(
                List.of("too large"),
                history.connectionsOf("pump").stream().map(Ending::cause).toList());
        assertEquals(
                List.of(2L * DisconnectHistory.CLIENTS_MAX),
                history.connectionsOf("flapping").stream().map(Ending::times).toList());
        assertNull(history.of("scan-0"));
    }

    @Test
    void itIsBounded() {
        for (int i = 0; i < 10 * (DisconnectHistory.CLIENTS_MAX + 1); i++) {
            history.add(new Ending("c" + i / 10, ReasonCode.SUCCESS, "cause " + i, i, LOGIN));
        }
        assertEquals(
                DisconnectHistory.CLIENTS_MAX * DisconnectHistory.PER_CLIENT_MAX,
                history.connections().size());
    }
}
