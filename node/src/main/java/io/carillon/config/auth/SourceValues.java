package io.carillon.config.auth;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.Problems;
import io.carillon.config.schema.Values;
import java.nio.file.Path;
import java.util.Optional;

/** The settings of one authentication source. */
record SourceValues(String name, Values values, Problems problems) {
    <T> T get(Key<T> key) {
        return find(key).orElseThrow();
    }

    <T> Optional<T> find(Key<T> key) {
        return values.find(key, key.path(name));
    }

    Optional<Path> file(Key<Path> key) {
        return values.file(key, key.path(name), problems);
    }

    boolean has(Key<?> key) {
        return values.isGiven(key.path(name));
    }

    void require(Key<?> given, Key<?> needed) {
        if (has(given) && !has(needed)) {
            refuse(given, "needs " + needed.path(name));
        }
    }

    void refuse(Key<?> key, String cause) {
        problems.add(values.origin(key.path(name)), key.path(name) + " " + cause);
    }
}
