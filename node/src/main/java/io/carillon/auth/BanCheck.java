package io.carillon.auth;

import io.carillon.loop.AnyThread;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * Keeps out banned clients, whatever they prove. Called on event loops: answers at once, from
 * memory.
 */
@AnyThread
public interface BanCheck {
    /** Why a client is not let in, for the log; null if it may prove who it is. */
    @Nullable String ofClient(String clientId, SocketAddress address);

    /** Why a user is not let in, for the log; null if it is. */
    @Nullable String ofUser(String userName);

    /** Whether the user is banned even if it has the admin role. */
    default boolean bansAdmin(String userName) {
        return ofUser(userName) != null;
    }

    /** Nobody. */
    BanCheck NONE =
            new BanCheck() {
                @Override
                public @Nullable String ofClient(String clientId, SocketAddress address) {
                    return null;
                }

                @Override
                public @Nullable String ofUser(String userName) {
                    return null;
                }
            };
}
