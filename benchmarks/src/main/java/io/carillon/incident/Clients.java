package io.carillon.incident;

import java.util.function.BiFunction;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The clients of a {@link Traffic}.
 *
 * @param firstDevice the number of its first device, so that several generators can share consumers
 * @param topic of a message, by device and sequence number
 * @param filter of a backend, by its number
 * @param cyclers clients that connect, subscribe and disconnect; only without devices
 */
public record Clients(
        Login login,
        int firstDevice,
        int devices,
        int payloadBytes,
        BiFunction<Integer, Integer, String> topic,
        int backends,
        IntFunction<String> filter,
        int cyclers) {

    /** What all clients send in CONNECT. Their IDs begin with the prefix. */
    public record Login(
            String prefix, int expirySeconds, @Nullable String user, @Nullable String password) {}

    /** Devices that each report to one of the backends. */
    public static Clients reporting(int devices, int backends, int payloadBytes) {
        return new Clients(
                new Login("", 86_400, null, null),
                0,
                devices,
                payloadBytes,
                (device, _) -> "dev/" + device % backends + "/" + device,
                backends,
                backend -> "dev/" + backend + "/#",
                0);
    }
}
