package io.carillon.net.connect;

import io.carillon.loop.AnyThread;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets a user have so many connections to this node at once; anonymous clients are no user. Bounded
 * by the connections that there are.
 */
@AnyThread
final class UserQuota {
    private final int connectionsMax;
    private final Map<String, Integer> connections = new ConcurrentHashMap<>();

    /**
     * Nobody has any yet.
     *
     * @param connectionsMax 0 for no limit
     */
    UserQuota(int connectionsMax) {
        this.connectionsMax = connectionsMax;
    }

    /**
     * Counts a connection in until it leaves; false if the user has as many as it may.
     *
     * @param replaces whether it takes the place of one that ends: then there is always room
     */
    boolean enters(@Nullable String user, boolean replaces) {
        if (connectionsMax == 0 || user == null) {
            return true;
        }
        int count = connections.merge(user, 1, Integer::sum);
        if (count > connectionsMax && !replaces) {
            leaves(user);
            return false;
        }
        return true;
    }

    /** One that was counted in has ended. */
    void leaves(@Nullable String user) {
        if (connectionsMax != 0 && user != null) {
            connections.computeIfPresent(user, (_, count) -> count == 1 ? null : count - 1);
        }
    }
}
