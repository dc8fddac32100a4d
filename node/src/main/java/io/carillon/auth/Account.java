package io.carillon.auth;

import io.carillon.loop.AnyThread;
import java.util.Map;
import java.util.Set;

/** The stored attributes of a user. They follow changes while its clients are connected. */
@AnyThread
@FunctionalInterface
public interface Account {
    Account NONE = Set::of;

    Set<String> groups();

    default Map<String, String> attributes() {
        return Map.of();
    }
}
