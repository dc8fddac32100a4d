package io.carillon.net.connection;

import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.ReasonCode;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The reasons why the last {@value #SIZE} connections of known clients ended, or were refused. */
@AnyThread
public final class DisconnectHistory {
    private static final int SIZE = 1_024;

    /**
     * The end of a connection.
     *
     * @param accepted false if the client was not let in
     * @param reason what the client was told, if it could be; SUCCESS if it went by itself
     * @param cause for people
     * @param atMillis in milliseconds since the epoch
     */
    public record Ending(
            String clientId,
            @Nullable String user,
            boolean accepted,
            ReasonCode reason,
            String cause,
            long atMillis) {}

    private final Deque<Ending> newestFirst = new ArrayDeque<>();

    public synchronized void add(Ending ending) {
        if (newestFirst.size() == SIZE) {
            newestFirst.removeLast();
        }
        newestFirst.addFirst(ending);
    }

    /** The last of a client, or null if there was none lately. */
    public synchronized @Nullable Ending of(String clientId) {
        for (Ending each : newestFirst) {
            if (each.clientId().equals(clientId)) {
                return each;
            }
        }
        return null;
    }
}
