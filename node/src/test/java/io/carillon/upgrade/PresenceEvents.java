package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.carillon.testing.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A client that is connected when its node dies, and a server-side subscription to its presence
 * events.
 */
final class PresenceEvents implements Part {

    @Override
    public Release since() {
        return Release.THIRD;
    }

    @Override
    public List<String> settings(Path folder) {
        return List.of("sys.presence=true");
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        nodes.command("subscription add --client registry $SYS/presence/tracked");
    }

    @Override
    public void storeConnected(Nodes nodes) throws IOException {
        nodes.connect(Login.ofOneConnection("tracked").as("sha512", Logins.PASSWORD));
        nodes.awaitOutput("presence/tracked", "queue list registry");
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        PacketClient registry = nodes.connect(Login.durable("registry"));
        List<JsonObject> events =
                registry.receive(2).stream()
                        .map(each -> JsonParser.parseString(Samples.text(each)).getAsJsonObject())
                        .toList();
        assertEquals(
                List.of("connected", "disconnected"),
                events.stream().map(each -> each.get("event").getAsString()).toList());
        assertEquals("node-lost", events.getLast().get("reason").getAsString());
        for (String field : List.of("connection", "user", "address")) {
            assertEquals(events.getFirst().get(field), events.getLast().get(field), field);
        }
        registry.disconnect();
    }
}
