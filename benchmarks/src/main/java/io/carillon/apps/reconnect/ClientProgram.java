package io.carillon.apps.reconnect;

import io.carillon.testing.HarnessException;
import java.util.ArrayList;
import java.util.List;

/**
 * A program around a client library. It takes {@code URL VERSION CLIENT_ID TOPIC}, where the
 * version is 4 or 5, stays subscribed to the topic, and prints each payload on a line.
 */
public record ClientProgram(String name, List<Protocol> protocols, List<String> command) {
    enum Protocol {
        V3("3.1.1", "tcp", 4),
        V5("5.0", "tcp", 5),
        WEBSOCKET_V3("3.1.1, WebSocket", "ws", 4),
        WEBSOCKET_V5("5.0, WebSocket", "ws", 5);

        final String title;
        final String scheme;
        final int level;

        Protocol(String title, String scheme, int level) {
            this.title = title;
            this.scheme = scheme;
            this.level = level;
        }
    }

    static final List<Protocol> TCP = List.of(Protocol.V3, Protocol.V5);
    static final List<Protocol> ALL = List.of(Protocol.values());

    /** Marks the name of a library without MQTT 5.0. */
    private static final String ONLY_V3 = "@3.1.1";

    /** Reads {@code NAME=COMMAND}, whose words are separated by spaces. */
    public static ClientProgram parse(String text) {
        String[] parts = text.split("=", 2);
        if (parts.length < 2 || parts[0].isBlank() || parts[1].isBlank()) {
            throw new HarnessException("--client takes NAME=COMMAND, not '" + text + "'");
        }
        String name = parts[0].replace(ONLY_V3, "");
        return new ClientProgram(
                name,
                name.equals(parts[0]) ? TCP : List.of(Protocol.V3),
                List.of(parts[1].strip().split(" +")));
    }

    List<String> commandLine(Protocol protocol, String address, String clientId, String topic) {
        String path = protocol.scheme.equals("ws") ? "/mqtt" : "";
        List<String> words = new ArrayList<>(command);
        words.addAll(
                List.of(
                        protocol.scheme + "://" + address + path,
                        String.valueOf(protocol.level),
                        clientId,
                        topic));
        return words;
    }
}
